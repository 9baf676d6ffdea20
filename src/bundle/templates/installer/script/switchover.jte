@param dev.pghaadvisor.bundle.Cluster cluster
sh -ac '. /etc/patroni_env.conf${cluster.existingEtcd() ? "; . /etc/patroni/etcd/environment" : ""}; patronictl -c ${cluster.platform().paths().patroni()} switchover --force --candidate HOST'<%--
--%>