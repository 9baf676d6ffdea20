spring:
  application:
    name: pg-ha-advisor
  autoconfigure:
    # There is no login, so don't generate a default user.
    exclude: org.springframework.boot.security.autoconfigure.UserDetailsServiceAutoConfiguration
  datasource:
    # Unless WRITE_DELAY is 0, H2 confirms commits before writing them and could lose saved reports.
    # Reports are large and rarely read twice, so the page cache is only 4 MB and the query cache is off.
    # With "private:", only the file's owner can read it (OwnerOnlyFiles).
    url: jdbc:h2:file:private:${advisor.data};WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE;CACHE_SIZE=4096;QUERY_CACHE_SIZE=0
    username: sa
    password: ""
    hikari:
      # H2 shuts down when its disk fills up, but still reports its connections as valid. Only a query detects
      # the failure.
      connection-test-query: select 1
      exception-override-class-name: dev.pghaadvisor.store.ClosedStore
  data:
    jpa:
      repositories:
        # Hibernate starts on another core. An early request for a report waits for it.
        bootstrap-mode: deferred
  jpa:
    hibernate:
      ddl-auto: validate
    open-in-view: false
  servlet:
    multipart:
      # A review takes 2 MB, and ReadableParameters limits all other forms. The files can contain passwords, so the
      # threshold keeps them off the disk.
      max-file-size: 2200KB
      max-request-size: 2200KB
      file-size-threshold: 2200KB
  mvc:
    # With /**, Spring would search the jar for every link on a page, trying to add a version to
    # the URL. Links only get that version if the folder's pattern has a "?" or "*" (AntPathMatcher).
    static-path-pattern: "/{kind:(?:css|js)}/**"
  thymeleaf:
    enable-spring-el-compiler: true
    # Don't send a partial page if rendering fails.
    servlet:
      produce-partial-output-while-processing: false
  web:
    resources:
      cache:
        cachecontrol:
          max-age: 365d
      chain:
        strategy:
          content:
            enabled: true
            paths: /css/**, /js/**, /webjars/**
logging:
  pattern:
    # Log the request ID, or a dash if there is none. The response includes the same ID.
    correlation: "%X{http.request.id:--} "
  level:
    # These loggers echo malformed input, including tokens in URLs and cookies.
    org.apache.coyote.http11.Http11Processor: warn
    org.apache.tomcat.util.http: warn
    org.springframework.web.servlet.PageNotFound: error
    # StoreErrors logs the same error in one line.
    org.hibernate.orm.jdbc.error: "off"
server:
  port: 8080
  # Without this line, Spring Boot trusts proxy headers whenever it detects Kubernetes or another cloud platform.
  forward-headers-strategy: none
  shutdown: graceful
  compression:
    enabled: true
    mime-types: text/html, text/css, text/javascript, application/json, image/svg+xml
  tomcat:
    # Time out slow clients so that they don't tie up threads.
    connection-timeout: 5s
    threads:
      # Keep platform threads, because virtual threads can hang an instance under load on two cores (Java 25.0.3).
      # Waiting threads are cheap, so allow enough for many slow clients.
      max: 1000
    # An absolute URL would be built from the Host header, which any client can set.
    use-relative-redirects: true
    # Sized for a review. ReadableParameters limits all other forms.
    max-http-form-post-size: 2200KB
    max-part-count: 100
    # The host table has up to 50 rows of 10 fields.
    max-parameter-count: 700
management:
  endpoints:
    web:
      discovery:
        enabled: false
  metrics:
    system:
      diskspace:
        # Monitor the disk that contains the H2 database, regardless of the working directory.
        paths: ${advisor.data}.mv.db
  endpoint:
    health:
      probes:
        enabled: true
advisor:
  # The path to the H2 database file, without its extension.
  data: ./data/advisor
  limits:
    enabled: true
