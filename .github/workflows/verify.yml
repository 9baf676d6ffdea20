name: Verify
on:
  push:
    branches: [main]
  pull_request:
permissions:
  contents: read
jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - name: Install Maven 3.10
        working-directory: ${{ runner.temp }}
        run: |
          mvn -B -ntp dependency:copy -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory=.
          tar -xzf apache-maven-*.tar.gz
          realpath apache-maven-*/bin >>"$GITHUB_PATH"
      - run: mvn -B -ntp verify
      - name: Prove the rules, and run the slow unit tests
        run: mvn -B -ntp surefire:test -Pexhaustive -Dgroups=exhaustive -DforkCount=2
