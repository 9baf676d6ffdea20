@param dev.pghaadvisor.bundle.EntryPoint entry
# config/database.yml
production:
  adapter: postgresql
  host: "${entry.hosts()}"
  port: "${entry.ports()}"
  database: "${entry.database()}"
  username: "${entry.user()}"
  @for(var option : entry.libpqOptions("ca.crt").split(" "))
  ${option.replace("=", ": ")}
  @endfor
  @if(entry.poolsTransactions())
  advisory_locks: false
  prepared_statements: false
  @endif
