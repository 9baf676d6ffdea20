name: Packages
on:
  schedule:
    - cron: "17 4 * * 1"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        include:
          - { platform: ubuntu-24, image: "ubuntu:24.04" }
          - { platform: ubuntu-26, image: "ubuntu:26.04" }
          - { platform: rhel-9, image: "rockylinux/rockylinux:9" }
          - { platform: rhel-10, image: "rockylinux/rockylinux:10" }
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
      - run: mvn -B -ntp -Dmaven.test.skip package
      - run: sudo env "PATH=$PATH" .ci/packages ${{ matrix.platform }} ${{ matrix.image }}
