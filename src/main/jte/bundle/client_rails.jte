@param dev.pghaadvisor.bundle.EntryPoint entry
!{var options = entry.libpqOptions("ca.crt");}
<%-- The pg gem 1.5 gives up at connect_timeout, but tries the next host after tcp_user_timeout (ruby-pg, issue 618). --%>
!{options = (entry.targets().size() > 1) ? options.replaceFirst("connect_timeout=\\d+", "connect_timeout=20") : options;}
# config/database.yml
production:
  adapter: postgresql
  host: "${entry.hosts()}"
  port: "${entry.ports()}"
  database: "${entry.database()}"
  username: "${entry.user()}"
  @for(var option : options.split(" "))
  ${option.replace("=", ": ")}
  @endfor
  @if(entry.poolsTransactions())
  advisory_locks: false
  prepared_statements: false
  @endif
