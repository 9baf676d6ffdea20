@param dev.pghaadvisor.bundle.Cluster cluster
For pgjdbc, set `socketTimeout` to your maximum query duration in seconds:

    jdbc:postgresql://${cluster.entryPoint().jdbcHosts()}/${cluster.database()}?user=${cluster.applicationUser()}&targetServerType=primary&connectTimeout=${cluster.entryPoint().connectSeconds()}&socketTimeout=60&tcpKeepAlive=true${cluster.entryPoint().jdbcWait()}${cluster.entryPoint().jdbcTls()}${cluster.entryPoint().jdbcPooler()}@if(cluster.entryPoint().multiHost() || cluster.paired())&hostRecheckSeconds=2@endif
