// Programs that check refuses, or whose check ends early.
import java.io.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.testing.TestWordSpout;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.trident.TridentTopology;
import org.apache.storm.trident.testing.FixedBatchSpout;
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

class WritesFile extends LastBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        try (Writer writer = new FileWriter("written.txt", true)) {
            writer.write(tuple.getString(0));
        } catch (IOException thrown) {
            throw new UncheckedIOException(thrown);
        }
    }

    public static void main(String[] args) throws Exception {
        new WritesFile().submit();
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

class UsesTrident {
    public static void main(String[] args) throws Exception {
        TridentTopology topology = new TridentTopology();
        topology.newStream("words", new FixedBatchSpout(new Fields("word"), 1, new Values("a"))).shuffle().project(new Fields("word"));
        StormSubmitter.submitTopology("batches", new Config(), topology.build());
    }
}
