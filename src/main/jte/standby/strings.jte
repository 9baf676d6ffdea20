@import dev.pghaadvisor.plan.ClusterPlan
@param dev.pghaadvisor.bundle.Cluster cluster
@param java.util.function.ToIntFunction<ClusterPlan> port
@param String libpq
@param String jdbc
!{var entry = cluster.entryPoint();}
    ${entry.libpqHosts(port)} dbname=${cluster.database()} user=${cluster.applicationUser()} connect_timeout=${entry.connectSeconds()} keepalives_idle=10 keepalives_interval=5 keepalives_count=3 tcp_user_timeout=15000 target_session_attrs=${libpq}${entry.libpqTls().replace("secrets/", "")}
    jdbc:postgresql://${entry.jdbcHosts(port)}/${cluster.database()}?user=${cluster.applicationUser()}&targetServerType=${jdbc}&connectTimeout=${entry.connectSeconds()}&socketTimeout=60&tcpKeepAlive=true${entry.jdbcWait()}${entry.jdbcTls()}${entry.jdbcPooler()}&hostRecheckSeconds=2
