<!-- The logging of a node, for this chapter and the later ones: text, or a JSON object per line if PROGLOG_LOG_FORMAT
     (environment or system property) is json. PROGLOG_LOG_TARGET may be System.err. As in chapter 6, but with fewer
     lines of the engines. -->
<included>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- gRPC logs by java.util.logging, which does not format the lines of loggers that are off here. -->
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>

  <condition class="ch.qos.logback.core.boolex.PropertyEqualityCondition">
    <key>PROGLOG_LOG_FORMAT</key>
    <value>json</value>
  </condition>
  <if>
    <then>
      <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
        <target>${PROGLOG_LOG_TARGET:-System.out}</target>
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
        <target>${PROGLOG_LOG_TARGET:-System.out}</target>
        <encoder>
          <!-- the brackets are there when the line belongs to a trace -->
          <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%replace( [%X{trace_id} %X{span_id}]){' \[ \]', ''}%n</pattern>
        </encoder>
      </appender>
    </else>
  </if>

  <!-- puts trace_id and span_id of the current span into each line's context -->
  <appender name="traced" class="io.opentelemetry.instrumentation.logback.mdc.v1_0.OpenTelemetryAppender">
    <appender-ref ref="console"/>
  </appender>

  <!-- these two say for each attempt what ExportFailureLog says once -->
  <logger name="io.opentelemetry.exporter.otlp.internal.HttpExporter" level="OFF"/>
  <logger name="io.opentelemetry.sdk.metrics.export.PeriodicMetricReader" level="OFF"/>
  <!-- one line per call; WARN leaves those that failed or were slow -->
  <logger name="proglog.observability.RequestLogging" level="${PROGLOG_LOG_REQUESTS:-INFO}"/>

  <!-- these repeat every half second that a node is down; ours log it once -->
  <logger name="com.alipay.sofa.jraft" level="ERROR"/>
  <logger name="com.alipay.sofa.jraft.core.Replicator" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.core.ReplicatorGroupImpl" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.rpc.impl" level="OFF"/>
  <logger name="io.atomix" level="ERROR"/>
  <!-- its superclass in Atomix logs by this name -->
  <logger name="proglog.consensus.atomix.AtomixRaft" level="ERROR"/>

  <!-- a stack trace for each client that disconnects before its certificate is rejected; HandshakeFailures logs those -->
  <logger name="io.netty.channel.DefaultChannelPipeline" level="OFF"/>
  <!-- warns on a machine without a network card -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="${PROGLOG_LOG_LEVEL:-INFO}">
    <appender-ref ref="traced"/>
  </root>
</included>
