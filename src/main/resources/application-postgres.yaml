# Use this profile to run several instances, or to store reports on another machine. See
# docs/run.md.
spring:
  datasource:
    # After a failover, the driver must skip the old leader and must not hang on a failed host.
    url: jdbc:postgresql://localhost:5432/advisor?targetServerType=primary&connectTimeout=3&socketTimeout=10&tcpKeepAlive=true
    username: advisor
    hikari:
      # The maximum time a request waits for a connection, in milliseconds. After that, the request
      # fails and the client can retry.
      connection-timeout: 5000
      # Leave the startup check to Flyway, which waits for the database and logs each attempt.
      initialization-fail-timeout: -1
  flyway:
    # Retry for about ten minutes, backing off to one attempt every 5 s.
    connect-retries: 60
    connect-retries-interval: 5s
management:
  metrics:
    system:
      diskspace:
        paths: .
