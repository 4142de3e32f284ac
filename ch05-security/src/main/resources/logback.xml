<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <!-- It logs a stack trace for each message over the limit; the client gets a status. -->
  <logger name="io.grpc.netty.NettyServerStream" level="ERROR"/>
  <!-- It logs a stack trace for each client that disconnects during the handshake; HandshakeFailures logs one line. -->
  <logger name="io.netty.channel.DefaultChannelPipeline" level="OFF"/>
  <!-- warns on a machine without a network card -->
  <logger name="io.netty.util.internal.MacAddressUtil" level="ERROR"/>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
