/* The pipeline of ../pipeline/topology.ts on Flink. It runs until it is killed. */
import java.io.*;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import org.apache.flink.api.common.eventtime.Watermark;
import org.apache.flink.api.common.serialization.AbstractDeserializationSchema;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.api.connector.sink2.*;
import org.apache.flink.api.java.tuple.Tuple2;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.kafka.source.KafkaSource;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.databind.*;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.streaming.api.windowing.assigners.TumblingEventTimeWindows;
import org.apache.flink.streaming.api.windowing.windows.TimeWindow;
import org.apache.flink.util.Collector;

final class PipelineJob {
    static void run(Configuration conf) throws Exception {
        Map<String, String> options = conf.toMap();
        Duration length = Duration.ofMillis(Long.parseLong(options.get("peer.lengthMs")));
        var env = StreamExecutionEnvironment.createLocalEnvironment(conf);
        var source = KafkaSource.<Events.Ad>builder().setBootstrapServers(options.get("peer.broker"))
            .setTopics(options.get("peer.topic")).setValueOnlyDeserializer(new Parser()).build();
        var watermarks = WindowSources.<Events.Ad>createWatermarks().withTimestampAssigner((ad, old) -> ad.time);
        env.fromSource(source, watermarks, "ads").filter(ad -> ad.eventType.equals("view"))
            .map(ad -> Tuple2.of(Events.CAMPAIGN_OF_AD.get(ad.ad), 1L), Types.TUPLE(Types.STRING, Types.LONG))
            .keyBy(view -> view.f0, Types.STRING).window(TumblingEventTimeWindows.of(length))
            .reduce((a, b) -> Tuple2.of(a.f0, a.f1 + b.f1),
                (String key, TimeWindow window, Iterable<Tuple2<String, Long>> sums, Collector<String> out) ->
                    out.collect("SET 'views:[\"" + key + "\"," + window.getEnd() + "]' " + sums.iterator().next().f1 + "\r\n"), Types.STRING)
            .sinkTo(new RedisSink(Integer.parseInt(options.get("peer.redisPort"))));
        env.execute();
    }

    static class Parser extends AbstractDeserializationSchema<Events.Ad> {
        private static final ObjectReader JSON = new ObjectMapper().readerFor(Events.Ad.class);

        public Events.Ad deserialize(byte[] value) throws IOException {
            return JSON.readValue(value);
        }
    }

    /** A replay sets the same values, so no transaction is needed. The rows of a watermark leave at once. */
    static class RedisSink implements Sink<String> {
        private final int port;

        RedisSink(int port) {
            this.port = port;
        }

        public SinkWriter<String> createWriter(WriterInitContext context) throws IOException {
            Socket socket = new Socket("127.0.0.1", port);
            socket.setTcpNoDelay(true);
            var out = new BufferedOutputStream(socket.getOutputStream(), 1 << 16);
            var in = new BufferedReader(new InputStreamReader(socket.getInputStream()));
            return new SinkWriter<>() {
                private int unanswered;

                public void write(String command, Context unused) throws IOException {
                    out.write(command.getBytes());
                    unanswered++;
                }

                public void writeWatermark(Watermark watermark) throws IOException {
                    out.flush();
                }

                public void flush(boolean isEnd) throws IOException {
                    out.flush();
                    for (; unanswered > 0; unanswered--) if (!"+OK".equals(in.readLine())) throw new IOException("Redis refused a row");
                }

                public void close() throws IOException {
                    socket.close();
                }
            };
        }
    }
}
