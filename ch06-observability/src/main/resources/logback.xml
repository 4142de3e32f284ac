<!-- Logs text, or a JSON object per line if PROGLOG_LOG_FORMAT (environment or system property) is json.
     It is first on the class path, and so replaces the files of the earlier chapters. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- Passes the levels on to java.util.logging, which gRPC uses: it then formats no line that is off. -->
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>

  <condition class="ch.qos.logback.core.boolex.PropertyEqualityCondition">
    <key>PROGLOG_LOG_FORMAT</key>
    <value>json</value>
  </condition>
  <if>
    <then>
      <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
          <withSequenceNumber>false</withSequenceNumber>
          <withNanoseconds>false</withNanoseconds>
          <withContext>false</withContext>
          <withMessage>false</withMessage>
          <withFormattedMessage>true</withFormattedMessage>
          <withArguments>false</withArguments>
        </encoder>
      </appender>
    </then>
    <else>
      <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <encoder>
          <!-- trace and span in brackets, if the line belongs to a trace -->
          <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%replace( [%X{trace_id} %X{span_id}]){' \[ \]', ''}%n</pattern>
        </encoder>
      </appender>
    </else>
  </if>

  <!-- adds trace_id and span_id of the current span to each line -->
  <appender name="traced" class="io.opentelemetry.instrumentation.logback.mdc.v1_0.OpenTelemetryAppender">
    <appender-ref ref="console"/>
  </appender>

  <!-- these two log each failed export; ExportFailureLog logs only the first -->
  <logger name="io.opentelemetry.exporter.otlp.internal.HttpExporter" level="OFF"/>
  <logger name="io.opentelemetry.sdk.metrics.export.PeriodicMetricReader" level="OFF"/>
  <!-- one line per call; at WARN, only calls that failed or were slow -->
  <logger name="proglog.observability.RequestLogging" level="${PROGLOG_LOG_REQUESTS:-INFO}"/>

  <!-- It logs a stack trace for each client that disconnects during the handshake; HandshakeFailures logs one line. -->
  <logger name="io.netty.channel.DefaultChannelPipeline" level="OFF"/>
  <!-- warns on a machine without a network card -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="${PROGLOG_LOG_LEVEL:-INFO}">
    <appender-ref ref="traced"/>
  </root>
</configuration>
