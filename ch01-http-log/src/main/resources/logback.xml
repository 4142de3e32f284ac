<!-- A later chapter's logback.xml comes before this one on its class path and replaces it; the
     listener keeps Logback from remarking on that. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- warns on a machine without a network card -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
