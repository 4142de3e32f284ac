<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <!-- nodes start and end while others look for them -->
  <logger name="com.alipay.sofa.jraft" level="OFF"/>
  <logger name="proglog.consensus" level="ERROR"/>
  <logger name="proglog.loadbalance" level="ERROR"/>
  <logger name="org.apache.kafka" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
