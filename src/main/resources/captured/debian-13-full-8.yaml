# Written by .ci/lab --capture, never by hand.
"recorded": |-
  2026-12-25
"versions": |
  ansible [core 2.19.11]
  patroni 4.0.7-3~deb13u1
  postgresql-17 17.12-0+deb13u1
  etcd-server 3.5.16-4
  haproxy 3.0.11-1+deb13u4
  keepalived 1:2.3.3-1
"prepare": |
  made hosts/pg1/etc/pg-ha/tls/host.pem
  made hosts/pg1/etc/pg-ha/tls/etcd.pem
  made hosts/pg2/etc/pg-ha/tls/host.pem
  made hosts/pg2/etc/pg-ha/tls/etcd.pem
  made hosts/pg3/etc/pg-ha/tls/host.pem
  made hosts/pg3/etc/pg-ha/tls/etcd.pem
  made hosts/etcd1/etc/pg-ha/tls/etcd.pem
  made hosts/etcd2/etc/pg-ha/tls/etcd.pem
  made hosts/etcd3/etc/pg-ha/tls/etcd.pem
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
  etcd1                      : ok=24   changed=8    unreachable=0    failed=0    skipped=13   rescued=0    ignored=0
  etcd2                      : ok=22   changed=8    unreachable=0    failed=0    skipped=13   rescued=0    ignored=0
  etcd3                      : ok=22   changed=8    unreachable=0    failed=0    skipped=13   rescued=0    ignored=0
  lb1                        : ok=20   changed=8    unreachable=0    failed=0    skipped=11   rescued=0    ignored=0
  lb2                        : ok=20   changed=8    unreachable=0    failed=0    skipped=11   rescued=0    ignored=0
  pg1                        : ok=34   changed=11   unreachable=0    failed=0    skipped=23   rescued=0    ignored=0
  pg2                        : ok=28   changed=11   unreachable=0    failed=0    skipped=17   rescued=0    ignored=0
  pg3                        : ok=28   changed=11   unreachable=0    failed=0    skipped=17   rescued=0    ignored=0
"verify": |
  [...]
  PLAY RECAP *********************************************************************
  etcd1                      : ok=14   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
  etcd2                      : ok=14   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
  etcd3                      : ok=14   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
  lb1                        : ok=12   changed=0    unreachable=0    failed=0    skipped=0    rescued=0    ignored=0
  lb2                        : ok=11   changed=0    unreachable=0    failed=0    skipped=0    rescued=0    ignored=0
  pg1                        : ok=21   changed=0    unreachable=0    failed=0    skipped=5    rescued=0    ignored=0
  pg2                        : ok=25   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
  pg3                        : ok=25   changed=0    unreachable=0    failed=0    skipped=1    rescued=0    ignored=0
"list": |
  + Cluster: main (7723177036022969912) -----------+----+-----------+
  | Member | Host       | Role         | State     | TL | Lag in MB |
  +--------+------------+--------------+-----------+----+-----------+
  | pg1    | 192.0.2.11 | Leader       | running   |  1 |           |
  | pg2    | 192.0.2.12 | Replica      | streaming |  1 |         0 |
  | pg3    | 192.0.2.13 | Sync Standby | streaming |  1 |         0 |
  +--------+------------+--------------+-----------+----+-----------+
"psql": |2
   pg_is_in_recovery
  -------------------
   f
  (1 row)
"drill": |
  [...]
  ok: [pg2] => {
      "msg": [
          "A switchover: pg3 took over from pg1.",
          "pg2 wrote to 192.0.2.100, port 5000.",
          "                                   forecast                 measured",
          "                             best  expected  worst  new connections  one session",
          "seconds without a write       1.5       3.1    9.1              2.7         2.75",
          "longest attempt, seconds                                        2.0          2.0",
          "read-only errors                                                  0            0",
          "other errors                                                      8            9",
          "committed transactions                                          151          234",
          "of which lost                                                     0            0",
          "The longest outage is within the forecast.",
          "Other errors, new connections: 57P03 7, timeout 1.",
          "Other errors, one session: 57P03 6, closed 1, other 1, timeout 1.",
          "Guarantee: no committed transaction is lost."
      ]
  }

  TASK [Check that all guarantees were met] **************************************
  ok: [pg2] => (item=another member is the leader)
  ok: [pg2] => (item=the chosen member is the leader)
  ok: [pg2] => (item=the cluster is healthy again)
  ok: [pg2] => (item=every etcd member is healthy)
  ok: [pg2] => (item=both writers can write again)
  ok: [pg2] => (item=the written rows could be read back)
  ok: [pg2] => (item=committed transactions lost: 0)

  PLAY RECAP *********************************************************************
  pg1                        : ok=8    changed=0    unreachable=0    failed=0    skipped=0    rescued=0    ignored=0
  pg2                        : ok=18   changed=1    unreachable=0    failed=0    skipped=3    rescued=0    ignored=0
