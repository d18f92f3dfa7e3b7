/* Two acked workloads that share neither their tuples nor their groupings with the word count. They exist only in Java. */
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

/** Clicks with a map of headers are grouped by two fields. Each goes on, and a visitor's every tenth is also broadcast. */
class Clicks {
    static final Fields FIELDS = new Fields("site", "visitor", "path", "time", "headers");

    static Values at(int index) {
        Map<String, String> headers = new HashMap<>();
        headers.put("agent", "browser-" + index % 7);
        headers.put("language", index % 3 == 0 ? "en" : "zh");
        return new Values(index % 5, index * 7919L % 10_007, "/page/" + index % 300, (long) index, headers);
    }

    static void wire(TopologyBuilder builder, String folder) {
        builder.setBolt("visits", new VisitBolt(), 3).fieldsGrouping("spout", new Fields("site", "visitor"));
        builder.setBolt("sink", new SinkBolt(folder), 2).shuffleGrouping("visits").allGrouping("visits", "regulars");
    }

    static class VisitBolt extends BaseBasicBolt {
        private final Map<Long, Integer> clicks = new HashMap<>();

        @Override
        public void execute(Tuple click, BasicOutputCollector collector) {
            int count = clicks.merge(click.getLongByField("visitor"), 1, Integer::sum);
            Object language = ((Map<?, ?>) click.getValueByField("headers")).get("language");
            collector.emit(new Values(click.getValueByField("path"), language, count));
            if (count % 10 == 0) collector.emit("regulars", new Values(click.getValueByField("visitor")));
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("path", "language", "count"));
            declarer.declareStream("regulars", new Fields("visitor"));
        }
    }
}

/** Binary readings are decoded, spread by a partial key, and averaged into tuples with ten anchors for one last task. */
class Sensors {
    static final Fields FIELDS = new Fields("sensor", "samples");

    static Values at(int index) {
        byte[] samples = new byte[64];
        for (int i = 0; i < samples.length; i++) samples[i] = (byte) (index + i);
        return new Values(index % 200, samples);
    }

    static void wire(TopologyBuilder builder, String folder) {
        builder.setBolt("decode", new DecodeBolt(), 2).localOrShuffleGrouping("spout");
        builder.setBolt("mean", new MeanBolt(), 3).partialKeyGrouping("decode", new Fields("sensor"));
        builder.setBolt("sink", new SinkBolt(folder)).globalGrouping("mean");
    }

    static class DecodeBolt extends BaseBasicBolt {
        @Override
        public void execute(Tuple reading, BasicOutputCollector collector) {
            double power = 0;
            for (byte sample : reading.getBinary(1)) power += sample * sample;
            collector.emit(new Values(reading.getValue(0), Math.sqrt(power)));
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("sensor", "level"));
        }
    }

    static class MeanBolt extends PlainBolt {
        private final List<Tuple> group = new ArrayList<>();

        @Override
        public void execute(Tuple level) {
            group.add(level);
            if (group.size() < 10) return;
            double sum = 0;
            for (Tuple each : group) sum += each.getDouble(1);
            collector.emit(group, new Values(sum / group.size()));
            group.forEach(collector::ack);
            group.clear();
        }

        @Override
        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("mean"));
        }
    }
}
