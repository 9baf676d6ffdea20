@param dev.pghaadvisor.bundle.EntryPoint entry
// config/database.php, under 'connections'
'pgsql' => [
    'driver' => 'pgsql',
    'host' => '${entry.hosts()}',
    'port' => '${entry.ports()}',
    'database' => '${entry.database()}',
    'username' => '${entry.user()}',
    'password' => env('PGPASSWORD'),
    'charset' => 'utf8',
    // Laravel drops unknown keys, but passes this value to libpq unchanged.
    'sslmode' => '${entry.tls() ? entry.sslMode() : "prefer"} ${dev.pghaadvisor.bundle.EntryPoint.KEEPALIVES} target_session_attrs=read-write',
    @if(entry.tls())
    'sslrootcert' => base_path('ca.crt'),
    @endif
    'options' => [PDO::ATTR_TIMEOUT => ${entry.connectSeconds()}${entry.poolsTransactions() ? ", PDO::PGSQL_ATTR_DISABLE_PREPARES => true" : ""}],
],
