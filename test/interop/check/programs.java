// Programs that check refuses, or whose check ends early.
import java.io.*;
import java.nio.file.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

abstract class LastBolt extends BaseBasicBolt {
    public void declareOutputFields(OutputFieldsDeclarer declarer) {}

    void submit() throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", new TestWordSpout());
        builder.setBolt("last", this).shuffleGrouping("words");
        StormSubmitter.submitTopology("programs", new Config(), builder.createTopology());
    }
}

class Throws extends LastBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        throw new IllegalStateException("no price");
    }

    public static void main(String[] args) throws Exception {
        new Throws().submit();
    }
}

class OpensSocket extends LastBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        try (Writer writer = new OutputStreamWriter(new java.net.Socket("127.0.0.1", 1).getOutputStream())) {
            writer.write(tuple.getString(0));
        } catch (IOException thrown) {
            throw new UncheckedIOException(thrown);
        }
    }

    public static void main(String[] args) throws Exception {
        new OpensSocket().submit();
    }
}

class ChangesFiles {
    public static void main(String[] args) throws Exception {
        Path folder = Paths.get(args[0]);
        try (Writer a = new FileWriter(args[0] + "/a", true); RandomAccessFile b = new RandomAccessFile(args[0] + "/b", "rw")) {
            a.write("er");
            b.writeBytes("O");
        }
        new File(args[0], "c").renameTo(Files.createDirectories(folder.resolve("x/y")).resolve("c").toFile());
        Files.delete(folder.resolve("d"));
        for (Path file : Files.walk(folder).filter(Files::isRegularFile).sorted().toArray(Path[]::new))
            System.err.println(folder.relativize(file) + " " + Files.readAllLines(file));
    }
}

class NeverReturns extends LastBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        new java.util.concurrent.Semaphore(0).acquireUninterruptibly();
    }

    public static void main(String[] args) throws Exception {
        new NeverReturns().submit();
    }
}

class SubmitsNothing {
    public static void main(String[] args) {}
}

/** A DRPC function that counts the different letters of its argument. The shuffle spreads equal ones over two tasks. */
class CountsLetters {
    static class Split extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) {
            for (String letter : tuple.getString(1).split("")) collector.emit(new Values(tuple.getValue(0), letter));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("id", "letter"));
        }
    }

    static class Count extends BaseBatchBolt<Object> {
        final Set<Object> letters = new HashSet<>();
        org.apache.storm.coordination.BatchOutputCollector collector;
        Object id;
        int sum;

        public void prepare(Map<String, Object> conf, org.apache.storm.task.TopologyContext context,
                org.apache.storm.coordination.BatchOutputCollector collector, Object id) {
            this.collector = collector;
            this.id = id;
        }

        public void execute(Tuple tuple) {
            if (tuple.getValue(1) instanceof Integer) sum += tuple.getInteger(1);
            else letters.add(tuple.getValue(1));
        }

        public void finishBatch() {
            collector.emit(new Values(id, sum + letters.size()));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(new Fields("id", "count"));
        }
    }

    public static void main(String[] args) throws Exception {
        org.apache.storm.drpc.LinearDRPCTopologyBuilder builder = new org.apache.storm.drpc.LinearDRPCTopologyBuilder("letters");
        builder.addBolt(new Split());
        builder.addBolt(new Count(), 2).shuffleGrouping();
        builder.addBolt(new Count()).fieldsGrouping(new Fields("id"));
        new LocalCluster().submitTopology("letters", new Config(), builder.createLocalTopology(new LocalDRPC()));
    }
}

class Loops extends LastBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        while (true) {}
    }

    public static void main(String[] args) throws Exception {
        new Loops().submit();
    }
}
