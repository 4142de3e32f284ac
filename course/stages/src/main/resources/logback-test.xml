<!-- The libraries below a reader's code say only what is wrong. Each chapter's jar has a logback.xml, and Logback
     complains of more than one; it looks for this name first. -->
<configuration>
  <!-- Each chapter has a logback.xml, too, and Logback would print thirty lines about that. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="errors" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <root level="${mylog.logging:-WARN}">
    <appender-ref ref="errors"/>
  </root>
</configuration>
