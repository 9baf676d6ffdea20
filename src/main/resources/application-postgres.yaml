# Use this profile for several instances, or to keep reports off this machine. See docs/run.md.
spring:
  datasource:
    # After a failover, connections must reject the old leader and must not hang on a failed host.
    url: jdbc:postgresql://localhost:5432/advisor?targetServerType=primary&connectTimeout=3&socketTimeout=10&tcpKeepAlive=true
    username: advisor
    hikari:
      # Milliseconds that a request waits for a connection. After that, it fails and the client can retry.
      connection-timeout: 5000
      # Let Flyway check for the database, because Flyway waits for it and logs each attempt.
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
