<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <!-- What is off here is not even formatted by java.util.logging, by which gRPC logs. -->
  <contextListener class="ch.qos.logback.classic.jul.LevelChangePropagator"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- A stack trace for each message over the limit, which the client is told about. -->
  <logger name="io.grpc.netty.NettyServerStream" level="ERROR"/>
  <!-- It logs each start and stop. Swim logs the changes of members. -->
  <logger name="io.atomix" level="WARN"/>
  <!-- A stack trace for each client that is gone before its certificate is refused: HandshakeFailures says what matters. -->
  <logger name="io.netty.channel.DefaultChannelPipeline" level="OFF"/>
  <!-- warns on a machine without a network card -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
