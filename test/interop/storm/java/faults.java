import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.LocalCluster;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.ShellBolt;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.IRichBolt;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.TupleUtils;
import org.apache.storm.utils.Utils;

/** Arguments: the topology's name, which says what goes wrong in it; and the path of a Python script, if it needs one. */
class Faults {
    static class Source extends BaseRichSpout {
        SpoutOutputCollector collector;
        int left = 3;

        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
            this.collector = collector;
        }

        public void nextTuple() {
            if (left > 0) collector.emit(new Values(left--));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("number"));
        }
    }

    /** Emits more than a queue holds, and then polls for ten minutes. */
    static class Polling extends Source {
        public void nextTuple() {
            for (int i = 0; i < 1000; i++) collector.emit(new Values(i));
            Utils.sleep(600_000);
        }
    }

    /** Never returns, so it cannot be told of its ack. Only a local run reports that. */
    static class Looping extends Source {
        public void nextTuple() {
            collector.emit(new Values(0), "id");
            while (true) Utils.sleep(100);
        }
    }

    static class Sleeping extends Source {
        public void nextTuple() {
            try {
                Thread.sleep(600_000);
            } catch (InterruptedException thrown) {
                thrown.printStackTrace();
            }
        }
    }

    /** Waits in a call that only its close ends. */
    static class Listening extends Source {
        private volatile ServerSocket server;

        public void nextTuple() {
            try {
                server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                server.accept();
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
        }

        public void close() {
            try {
                if (server != null) server.close();
            } catch (IOException thrown) {
                throw new UncheckedIOException(thrown);
            }
        }
    }

    static class Sink extends BaseBasicBolt {
        private final List<long[]> kept = new LinkedList<>();
        private final long sleepMs;
        private final int arrayMb;

        Sink(long sleepMs, int arrayMb) {
            this.sleepMs = sleepMs;
            this.arrayMb = arrayMb;
        }

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            Utils.sleep(sleepMs);
            if (arrayMb == 0 || !kept.isEmpty()) return;
            kept.add(new long[arrayMb << 17]);
            System.out.println("allocated");
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    static class Single extends Source {
        public void nextTuple() {
            if (left > 0) collector.emit(new Values(0), "id");
            left = 0;
        }
    }

    /** Takes its time over one tuple, and says so. Only ticks wait for it. */
    static class Patient extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            while (!TupleUtils.isTick(tuple)) {
                collector.resetTimeout(tuple);
                Utils.sleep(1000);
            }
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    /** Keeps more small objects than the heap of the test holds. */
    static class Growing extends BaseBasicBolt {
        private final List<long[]> kept = new LinkedList<>();

        public void execute(Tuple tuple, BasicOutputCollector collector) {
            while (kept.size() < 6_000_000) kept.add(new long[2]);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    static class Script extends ShellBolt implements IRichBolt {
        Script(String path, String mode) {
            super("python3", path, mode);
            changeChildCWD(false);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {}

        public Map<String, Object> getComponentConfiguration() {
            return null;
        }
    }

    public static void main(String[] args) throws Exception {
        String name = args[0];
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("source", new Source());
        builder.setSpout("sleeping", new Sleeping());
        builder.setSpout("listening", new Listening());
        if (name.equals("stuck")) {
            builder.setSpout("looping", new Looping());
            builder.setSpout("polling", new Polling());
            builder.setBolt("slow", new Sink(20, 0)).shuffleGrouping("polling");
            builder.setBolt("waiting", new Sink(600_000, 0)).shuffleGrouping("source");
            builder.setSpout("single", new Single());
            builder.setBolt("patient", new Patient())
                    .shuffleGrouping("single")
                    .addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1);
        } else if (name.equals("heap")) builder.setBolt("array", new Sink(0, 180)).shuffleGrouping("source");
        else if (name.equals("growing")) builder.setBolt("list", new Growing()).shuffleGrouping("source");
        else builder.setBolt("script", new Script(args[1], name)).shuffleGrouping("source");
        Config conf = new Config();
        conf.setMessageTimeoutSecs(20);
        conf.put(Config.TOPOLOGY_EXECUTOR_RECEIVE_BUFFER_SIZE, 64);
        LocalCluster cluster = new LocalCluster();
        cluster.submitTopology(name, conf, builder.createTopology());
        if (name.equals("correct")) cluster.close();
    }
}
