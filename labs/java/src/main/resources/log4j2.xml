<!-- Only an IDE and tests read this file. 只有 IDE 和测试会读取这个文件。 -->
<configuration>
  <appenders>
    <Console name="OUT"><PatternLayout pattern="%d{HH:mm:ss} %c{1} [%p] %msg%n"/></Console>
  </appenders>
  <loggers>
    <!-- Storm's own lines would hide yours. Storm 自己的日志会淹没你的输出。 -->
    <logger name="org.apache" level="error"/>
    <root level="info"><appender-ref ref="OUT"/></root>
  </loggers>
</configuration>
