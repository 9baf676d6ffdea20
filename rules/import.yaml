# Moving an existing database into the cluster.
questions:
  - section: workload
    id: existing-data
    kind: circumstance
    later: install
    text: Do you already have a database to move?
    why: The bundle can copy it while it is in use, and its version and system decide how.
    options:
      - { id: none, label: "No", meaning: "The cluster starts empty." }
      - { id: same, label: "Yes, same version and OS", meaning: "Its PostgreSQL and OS release match the new hosts." }
      - { id: other, label: "Yes, on another system", meaning: "It has an older PostgreSQL or another OS." }
      - { id: managed, label: "Yes, a managed service", meaning: "A provider runs it, and you have no superuser." }
    default: none
    not-sure: { option: other, because: "The playbook checks the source and chooses the method." }
settings:
  - setting: import-method
    values: [none, physical, logical]
    default: none
    because: The cluster starts empty.
    sources: [judgement]
rules:
  - id: same-system-moves-its-files
    when: { existing-data: [same] }
    then: { set: { import-method: physical } }
    because: With the same version and collation library, the files can be copied as they are.
    sources: [postgresql-backup]
  - id: another-system-moves-its-rows
    when: { existing-data: [other, managed] }
    then: { set: { import-method: logical } }
    because: Files don't move between major versions, and another collation library can corrupt text indexes.
    sources: [judgement]
  - id: managed-service-keeps-its-passwords
    when: { existing-data: [managed] }
    then: { warn: { message: "A managed service doesn't let you copy passwords.", change: "Set each role's password in the cluster before the cutover. No managed service was tested." } }
    because: Only a superuser can read the stored passwords.
    sources: [judgement]
