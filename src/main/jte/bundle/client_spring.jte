@param dev.pghaadvisor.bundle.EntryPoint entry
# src/main/resources/application.properties
spring.datasource.url=${entry.jdbcUrl()}&socketFactory=KeepAliveSockets
spring.datasource.password=${"${PGPASSWORD}"}
