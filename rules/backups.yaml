# Backups and point-in-time recovery with pgBackRest.
questions:
  - section: failure-tolerance
    id: backups
    kind: circumstance
    later: install
    helps: [{ with: [rpo, availability], options: [host], cost: 3 }]
    text: Where should backups go?
    why: A dropped table disappears from every replica immediately, so only a backup can restore it.
    options:
      - { id: none, label: No backups, meaning: "You can afford to lose the data, or you'll add backups later." }
      - { id: own, label: We already have backups, meaning: "You connect your own backup tool to the cluster." }
      - { id: host, label: Backup host, meaning: "An extra host stores encrypted backups, for 14 days by default." }
      - { id: witness, label: On the witness, meaning: "If you have a host that only votes, it also stores the backups." }
      - { id: s3, label: S3 storage, meaning: "Backups go to AWS S3 or a compatible service." }
    default: none
    not-sure: { option: host, because: "Almost every database needs backups, and a backup host works everywhere." }
settings:
  - setting: backup-repository
    values: [none, host, witness, s3]
    default: none
    because: You didn't ask for backups.
    sources: [postgresql-backup]
rules:
  - id: backups-go-to-a-host
    when: { backups: [host] }
    then: { set: { backup-repository: host } }
    because: pgBackRest sends daily backups and all WAL to the backup host over TLS.
    sources: [pgbackrest]
  - id: backups-go-to-the-witness
    when: { backups: [witness], sites: [one, two-and-witness, three] }
    then: { set: { backup-repository: witness }, warn: { message: "Without their own disk, backups can slow down etcd on the witness, or fill its disk.", change: "Mount the second disk from the order list at /var/lib/pgbackrest on that host." } }
    because: pgBackRest sends daily backups and all WAL to the witness over TLS. etcd can miss heartbeats while other programs write to its disk.
    sources: [pgbackrest, etcd-tuning]
  - id: two-sites-need-a-backup-host
    when: { backups: [witness], sites: [two, distant] }
    then: { set: { backup-repository: host } }
    because: Both sites can use the backup host, so it can't be a member of one site's etcd.
    sources: [judgement]
  - id: backups-go-to-a-bucket
    when: { backups: [s3] }
    then: { set: { backup-repository: s3 }, warn: { message: "An intruder on a database host can delete the backups.", change: "Turn on versioning for the bucket, and don't let the access key delete versions.", harm: serious } }
    because: The database hosts send daily backups and all WAL to the bucket over HTTPS. Every database host has the access key, and pgBackRest uses it to remove expired backups.
    sources: [pgbackrest]
  - id: backups-need-their-passphrase
    when: { backups: [host, witness, s3] }
    then: { warn: { message: "If you lose the backups' passphrase, you can't restore them.", change: "Keep a copy of the bundle's secrets folder outside the cluster." } }
    because: The backups are encrypted with a passphrase that only you have.
    sources: [pgbackrest]
  - id: backups-by-hand
    normal-in-a-lab: true
    when: { failover: [automatic], backups: [none] }
    then: { warn: { message: "You have no backups, so one wrong statement can destroy your data.", change: "Choose a backup host or S3 storage, unless you have your own backups.", harm: grave, fix: { backups: host } } }
    because: An accidental DROP TABLE replicates within milliseconds. Only a backup can restore the table.
    sources: [postgresql-backup]
  - id: one-member-without-backups
    normal-in-a-lab: true
    when: { failover: [manual], backups: [none] }
    then: { warn: { message: "You have no backups, so one wrong statement can destroy your data.", change: "Choose a backup host or S3 storage, unless you have your own backups.", harm: grave, fix: { backups: host } } }
    because: Only a backup can restore a dropped table. Without a standby, a failed disk also loses everything.
    sources: [postgresql-backup]
  - id: one-member-with-own-backups
    when: { failover: [manual], backups: [own] }
    then: { warn: { message: "These files don't set up your backups.", change: "Set up your backup tool on each server, and test a restore.", harm: serious } }
    because: Only a backup can restore a dropped table. Without a standby, a failed disk also loses everything.
    sources: [postgresql-backup]
  - id: own-backups-by-hand
    when: { failover: [automatic], backups: [own] }
    then: { warn: { message: "After a failover, your own backups can miss the new leader's data.", change: "Set up your backup tool on every database host, and test a restore after a switchover.", harm: serious } }
    because: Any database host can become the leader. A backup job or WAL archive on one host misses data after a failover.
    sources: [postgresql-backup]
  - id: el-files-have-no-backups
    when: { platform: [rhel-9, rhel-10], backups: [host, witness, s3] }
    then: { warn: { message: "These files don't set up backups yet.", change: "Enter your backup host or bucket with your hosts.", harm: grave } }
    because: pgBackRest's files need the repository's address.
    sources: [judgement]
  - id: three-machines-can-hold-everything
    when: { failover: [automatic], hosts: [three], etcd: [none], sites: [one], backups: [host] }
    then: { suggest: { message: "The backups need a fourth machine.", change: "If you only have three, choose S3 storage or your own backups.", fix: { backups: s3 } } }
    because: Backups on a database host would be lost together with its data.
    sources: [judgement]
  - id: three-machines-can-have-a-witness
    when: { failover: [automatic], hosts: [three], etcd: [none], sites: [one], backups: [host] }
    then: { suggest: { message: "Three machines are enough if a witness keeps the backups.", change: "Run two database hosts, and a third host that votes and keeps the backups.", fix: { hosts: two-and-witness, backups: witness } } }
    because: The witness runs no database.
    sources: [judgement]
  - id: third-machine-can-be-a-witness
    when: { design: [simple], failover: [manual], hosts: [two], etcd: [none], sites: [one, two-and-witness, three], backups: [host, witness] }
    then: { suggest: { message: "Use your third machine as a witness, and get automatic failover.", change: "Let that machine run etcd and keep the backups, so that three machines can elect a leader. Or keep these files, and promote by hand.", fix: { hosts: two-and-witness, backups: witness } } }
    because: The backups need that machine anyway, and the results here show what you get if it isn't a witness.
    sources: [etcd-faq, judgement]
  - id: a-lab-can-get-a-witness
    when: { design: [simple], failover: [manual], hosts: [two], etcd: [none], sites: [one], criticality: [lab], backups: [none] }
    then: { suggest: { message: "A third small machine gives you automatic failover.", change: "It only votes, so any small machine will do.", fix: { hosts: two-and-witness } } }
    because: The witness runs no database.
    sources: [etcd-faq]
