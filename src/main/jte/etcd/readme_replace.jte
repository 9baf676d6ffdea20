@param dev.pghaadvisor.bundle.Cluster cluster
## Replace a failed host

The new machine must reuse the old name and address, and meet all requirements in [Before you start](INSTALL.md#before-you-start). The old machine must never start again. On your machine, remove the old SSH host key and accept the new one:

    ssh-keygen -R ${cluster.ssh().to(cluster.lastEtcd().name())}
    ssh ${cluster.ssh().to(cluster.lastEtcd().name())} true

@if(cluster.etcdOnDatabaseHosts() && cluster.plan().hosts().size() == 3)
Then replace the etcd member. For example, to replace ${cluster.lastEtcd().name()}, run this as root on another host:
@else
For a host without etcd, run `ansible-playbook site.yml` and you're done. For an etcd host, replace the etcd member first. For example, to replace ${cluster.lastEtcd().name()}, run this as root on another etcd host:
@endif


    ${cluster.etcdctlByName()} member list      # each line begins with the ID
    ${cluster.etcdctlByName()} member remove ID
    ${cluster.etcdctlByName()} member add ${cluster.lastEtcd().name()} --peer-urls=${cluster.urls().etcdPeer(cluster.lastEtcd().address())}

Ignore the `ETCD_` lines in the output. Until the new host is up, `hactl list` complains that it can't get the list of machines from the failed host. On the new machine, as root, tell etcd to join the existing cluster:

    echo ETCD_INITIAL_CLUSTER_STATE=existing >/etc/default/etcd-join

If etcd has already been started there, run `systemctl stop etcd && rm -r /var/lib/etcd/${cluster.name()}/member` and start over from `member list`. Then, on your machine:

    ansible-playbook site.yml
    ansible-playbook verify.yml

Finally, remove `/etc/default/etcd-join` from the new machine. While that file exists, an empty etcd member can only join a cluster, not bootstrap one.
${cluster.captured("replace")}
