# The PostgreSQL version and package source.
questions:
  - section: environment
    after: platform
    id: postgresql
    kind: circumstance
    later: upgrade
    text: Which PostgreSQL version do you want?
    why: Each distribution ships one version, and other versions come from the PostgreSQL project's repository (PGDG).
    options:
      - { id: distribution, label: Distribution default, meaning: "The version that your distribution ships." }
      - { id: "15", label: PostgreSQL 15, meaning: "Supported until November 2027." }
      - { id: "16", label: PostgreSQL 16, meaning: "Supported until November 2028." }
      - { id: "17", label: PostgreSQL 17, meaning: "Supported until November 2029." }
      - { id: "18", label: PostgreSQL 18, meaning: "Supported until November 2030." }
      - { id: "19", label: PostgreSQL 19, meaning: "Supported until November 2031." }
    default: distribution
    not-sure: { option: distribution, because: "You can upgrade later with a playbook from the bundle." }
  - section: environment
    after: postgresql
    id: packages
    kind: circumstance
    later: upgrade
    helps: [{ with: [replication, rto], options: [pgdg], cost: 6 }]
    text: Where should the PostgreSQL packages come from?
    why: The PostgreSQL project's repository (PGDG) has every supported PostgreSQL version and the latest Patroni.
    options:
      - { id: distribution, label: Distribution if possible, meaning: "We only use the PostgreSQL project's repository (PGDG) if your distribution lacks suitable packages." }
      - { id: pgdg, label: PostgreSQL project, meaning: "The playbook adds apt.postgresql.org and its signing key." }
      - { id: mirror, label: Your own mirror, meaning: "Your hosts already use a mirror of the PostgreSQL project's repository, and need no internet access." }
    default: distribution
    not-sure: { option: distribution, because: "Your hosts already trust their distribution's packages." }
settings:
  - setting: postgresql-version
    values: [distribution, "15", "16", "17", "18", "19"]
    default: distribution
    because: You didn't ask for a specific PostgreSQL version.
    sources: [judgement]
  - setting: package-source
    values: [distribution, pgdg, mirror]
    default: distribution
    because: The PostgreSQL project's repository is only used if your distribution lacks suitable packages.
    sources: [judgement]
rules:
  - id: postgresql-15-was-chosen
    when: { postgresql: ["15"] }
    then: { set: { postgresql-version: "15" } }
    because: You asked for PostgreSQL 15.
    sources: [judgement]
  - id: postgresql-16-was-chosen
    when: { postgresql: ["16"] }
    then: { set: { postgresql-version: "16" } }
    because: You asked for PostgreSQL 16.
    sources: [judgement]
  - id: postgresql-17-was-chosen
    when: { postgresql: ["17"] }
    then: { set: { postgresql-version: "17" } }
    because: You asked for PostgreSQL 17.
    sources: [judgement]
  - id: postgresql-18-was-chosen
    when: { postgresql: ["18"] }
    then: { set: { postgresql-version: "18" } }
    because: You asked for PostgreSQL 18.
    sources: [judgement]
  - id: postgresql-19-was-chosen
    when: { postgresql: ["19"] }
    then: { set: { postgresql-version: "19" } }
    because: You asked for PostgreSQL 19.
    sources: [judgement]
  - id: packages-from-pgdg
    when: { packages: [pgdg] }
    then: { set: { package-source: pgdg } }
    because: You asked for the PostgreSQL project's packages.
    sources: [judgement]
  - id: packages-from-a-mirror
    when: { packages: [mirror] }
    then: { set: { package-source: mirror } }
    because: Your hosts already use a mirror, so the playbook doesn't add a repository.
    sources: [judgement]
