@import dev.pghaadvisor.plan.settings.Watchdog
@param dev.pghaadvisor.bundle.Cluster cluster
!{var softdog = cluster.plan().watchdog() == Watchdog.SOFTDOG;}
- **The watchdog** resets the leader's host if its Patroni hasn't responded for ${cluster.plan().patroni().ttl() - Watchdog.MARGIN} s: because it hangs, was killed and didn't come back, or got no CPU time. `journalctl -u patroni --grep "activated with"` shows that it is active, on the leader's host only. `systemctl stop patroni` turns it off.
  - ${softdog ? "`softdog` is a timer in the kernel. If the kernel itself hangs, nothing resets the host. If it can't be loaded, a host leads without it." : "A host can't lead if Patroni can't open its watchdog device."}
${softdog ? "  - To add it to a running cluster, run `systemctl restart patroni` on the replicas, one at a time. Then switch over and do the same on the old leader." : "  - To add it to a running cluster, update one host at a time: `systemctl stop patroni`, then `sh install.sh` in a copy of the host's folder. Switch over before you update the leader, because a running leader steps down as soon as it reads this setting. `site.yml` refuses to run until all hosts have it."}
