@param dev.pghaadvisor.bundle.Cluster cluster
!{if (cluster.single()) return;}
**If a host was stolen or compromised**, its keys stay valid until you replace the CAs. Replace the host first. Then run `renew.yml` with `-e ca=new`, `-e ca=use` and `-e ca=drop`. Finally, change all passwords with `rotate.yml`, as described above.
