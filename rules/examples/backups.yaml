- rule: backups-go-to-a-host
  fires: { backups: host }
  does-not-fire: { backups: s3 }
- rule: backups-go-to-a-bucket
  fires: { backups: s3 }
  does-not-fire: { backups: host }
- rule: backups-need-their-passphrase
  fires: { backups: host }
  does-not-fire: { backups: none }
- rule: backups-by-hand
  fires: {}
  does-not-fire: { backups: host }
- rule: own-backups-by-hand
  fires: { backups: own }
  does-not-fire: { backups: none }
- rule: el-files-have-no-backups
  fires: { platform: rhel-9, backups: host }
  does-not-fire: { platform: debian-13, backups: host }
- rule: one-member-without-backups
  fires: { hosts: one }
  does-not-fire: { hosts: one, backups: host }
- rule: one-member-with-own-backups
  fires: { hosts: one, backups: own }
  does-not-fire: { backups: own }
- rule: backups-go-to-the-witness
  fires: { hosts: two-and-witness, backups: witness }
  does-not-fire: { hosts: two-and-witness, backups: witness, sites: two }
- rule: two-sites-need-a-backup-host
  fires: { hosts: two-and-witness, backups: witness, sites: two }
  does-not-fire: { hosts: two-and-witness, backups: witness }
- rule: third-machine-can-be-a-witness
  fires: { hosts: two, backups: host }
  does-not-fire: { hosts: two, backups: s3 }
- rule: three-machines-can-hold-everything
  fires: { hosts: three, backups: host }
  does-not-fire: { hosts: three, backups: s3 }
- rule: three-machines-can-have-a-witness
  fires: { hosts: three, backups: host }
  does-not-fire: { hosts: three, backups: s3 }
- rule: a-lab-can-get-a-witness
  fires: { hosts: two, criticality: lab }
  does-not-fire: { hosts: two }
