- rule: second-server-is-a-standby
  fires: { hosts: two }
  does-not-fire: { hosts: two, etcd: existing }
- rule: second-site-is-a-standby
  fires: { sites: two }
  does-not-fire: { sites: three }
