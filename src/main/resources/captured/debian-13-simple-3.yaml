# Written by .ci/lab --capture, never by hand.
"recorded": |-
  2026-12-25
"versions": |
  ansible [core 2.19.11]
  etcd-server 3.5.16-4
  keepalived 1:2.3.3-1
  patroni 4.0.7-3~deb13u1
  postgresql-17 17.12-0+deb13u1
"prepare": |
  made hosts/pg1/etc/pg-ha/tls/host.pem
  made hosts/pg1/etc/pg-ha/tls/etcd.pem
  made hosts/pg2/etc/pg-ha/tls/host.pem
  made hosts/pg2/etc/pg-ha/tls/etcd.pem
  made hosts/pg3/etc/pg-ha/tls/host.pem
  made hosts/pg3/etc/pg-ha/tls/etcd.pem
  added hosts/pg1/etc/patroni_env.conf
  added hosts/pg1/etc/patroni/application_password
  added hosts/pg2/etc/patroni_env.conf
  added hosts/pg2/etc/patroni/application_password
  added hosts/pg3/etc/patroni_env.conf
  added hosts/pg3/etc/patroni/application_password
  ready: the application's password is in secrets/application
"site": |
  [...]
  PLAY RECAP *********************************************************************
  pg1                        : ok=47   changed=14   unreachable=0    failed=0    skipped=25   rescued=0    ignored=0
  pg2                        : ok=39   changed=14   unreachable=0    failed=0    skipped=19   rescued=0    ignored=0
  pg3                        : ok=39   changed=14   unreachable=0    failed=0    skipped=19   rescued=0    ignored=0
"verify": |
  [...]
  PLAY RECAP *********************************************************************
  pg1                        : ok=28   changed=0    unreachable=0    failed=0    skipped=3    rescued=0    ignored=0
  pg2                        : ok=29   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
  pg3                        : ok=29   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
"list": |
  + Cluster: main (7723177005356574598) -----------+----+-----------+
  | Member | Host       | Role         | State     | TL | Lag in MB |
  +--------+------------+--------------+-----------+----+-----------+
  | pg1    | 192.0.2.11 | Leader       | running   |  1 |           |
  | pg2    | 192.0.2.12 | Sync Standby | streaming |  1 |         0 |
  | pg3    | 192.0.2.13 | Replica      | streaming |  1 |         0 |
  +--------+------------+--------------+-----------+----+-----------+
"psql": |2
   pg_is_in_recovery
  -------------------
   f
  (1 row)
"drill": |
  [...]
  ok: [pg3] => {
      "msg": [
          "A switchover: pg2 took over from pg1.",
          "pg3 wrote to 192.0.2.100, port 5432.",
          "                                   forecast                 measured",
          "                             best  expected  worst  new connections  one session",
          "seconds without a write       2.4       3.7    9.2             3.83         3.84",
          "longest attempt, seconds                                       1.07         1.06",
          "read-only errors                                                  0            0",
          "other errors                                                     50           51",
          "committed transactions                                          176          273",
          "of which lost                                                     0            0",
          "The longest outage is within the forecast.",
          "Other errors, new connections: 57P03 7, refused 43.",
          "Other errors, one session: 57P03 7, other 1, refused 43.",
          "Guarantee: no committed transaction is lost."
      ]
  }

  TASK [Check that all guarantees were met] **************************************
  ok: [pg3] => (item=another member is the leader)
  ok: [pg3] => (item=the chosen member is the leader)
  ok: [pg3] => (item=the cluster is healthy again)
  ok: [pg3] => (item=every etcd member is healthy)
  ok: [pg3] => (item=both writers can write again)
  ok: [pg3] => (item=the written rows could be read back)
  ok: [pg3] => (item=committed transactions lost: 0)

  PLAY RECAP *********************************************************************
  pg1                        : ok=8    changed=0    unreachable=0    failed=0    skipped=0    rescued=0    ignored=0
  pg3                        : ok=18   changed=1    unreachable=0    failed=0    skipped=3    rescued=0    ignored=0
"poweroff": |
  [...]
  ok: [pg1] => {
      "msg": [
          "A reset of pg2: pg3 took over from pg2.",
          "pg1 wrote to 192.0.2.100, port 5432.",
          "                                   forecast                 measured",
          "                             best  expected  worst  new connections  one session",
          "seconds without a write      16.2      21.6   28.6            22.65        23.05",
          "longest attempt, seconds                                        2.0         3.44",
          "read-only errors                                                  0            0",
          "other errors                                                     11           10",
          "committed transactions                                          311          460",
          "of which lost                                                     0            0",
          "The longest outage is within the forecast.",
          "Other errors, new connections: timeout 11.",
          "Other errors, one session: timeout 10.",
          "Guarantee: no committed transaction is lost."
      ]
  }

  TASK [Check that all guarantees were met] **************************************
  ok: [pg1] => (item=another member is the leader)
  ok: [pg1] => (item=no manual failover was needed)
  ok: [pg1] => (item=the cluster is healthy again)
  ok: [pg1] => (item=every etcd member is healthy)
  ok: [pg1] => (item=both writers can write again)
  ok: [pg1] => (item=the written rows could be read back)
  ok: [pg1] => (item=committed transactions lost: 0)

  PLAY RECAP *********************************************************************
  pg1                        : ok=27   changed=1    unreachable=0    failed=0    skipped=2    rescued=0    ignored=0
"renew": |
  [...]
  PLAY RECAP *********************************************************************
  pg1                        : ok=54   changed=5    unreachable=0    failed=0    skipped=25   rescued=0    ignored=0
  pg2                        : ok=45   changed=4    unreachable=0    failed=0    skipped=18   rescued=0    ignored=0
  pg3                        : ok=45   changed=4    unreachable=0    failed=0    skipped=18   rescued=0    ignored=0
"rotate": |
  [...]
  ok: [pg1] => {
      "msg": "Changed: application, replication, restapi, rewind."
  }

  TASK [Wait until the cluster is healthy] ***************************************
  ASYNC OK on pg1: jid=j913679567034.14097
  ok: [pg1]

  PLAY RECAP *********************************************************************
  pg1                        : ok=17   changed=6    unreachable=0    failed=0    skipped=6    rescued=0    ignored=0
  pg2                        : ok=12   changed=5    unreachable=0    failed=0    skipped=7    rescued=0    ignored=0
  pg3                        : ok=13   changed=4    unreachable=0    failed=0    skipped=6    rescued=0    ignored=0
