<!-- A worker points this appender at a new file for each test method. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>
  <appender name="method" class="ch.qos.logback.core.FileAppender">
    <file>/dev/stderr</file>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>

  <logger name="proglog" level="${PROGLOG_LOG_LEVEL:-INFO}"/>
  <logger name="proglog.observability.RequestLogging" level="WARN"/>
  <logger name="org.apache.kafka" level="${KAFKA_LOG_LEVEL:-WARN}"/>
  <!-- these repeat every half second that a node is down -->
  <logger name="com.alipay.sofa.jraft" level="OFF"/>
  <logger name="io.atomix" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="method"/>
  </root>
</configuration>
