// check: holds at-least-once
// The spout never ends, and replays what has failed. The last bolt is slow.
import java.util.*;
import java.util.concurrent.TimeUnit;
import org.apache.storm.*;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

class Clicks extends BaseRichSpout {
    private final Deque<Integer> failed = new ArrayDeque<>();
    private SpoutOutputCollector collector;
    private int next;

    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        this.collector = collector;
    }

    public void nextTuple() {
        int n = failed.isEmpty() ? next++ : failed.poll();
        collector.emit(new Values("click-" + n, "/page/" + n % 7 + "?from=mail"), n);
    }

    public void fail(Object id) {
        failed.add((Integer) id);
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("click", "url"));
    }
}

class Pages extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        collector.emit(new Values(tuple.getString(0), tuple.getString(1).split("\\?")[0]));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
        declarer.declare(new Fields("click", "page"));
    }
}

class Log extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        try {
            TimeUnit.SECONDS.sleep(1);
        } catch (InterruptedException thrown) {
            return;
        }
        System.out.println(tuple.getValues());
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
}

class EndlessClicks {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("clicks", new Clicks());
        builder.setBolt("pages", new Pages(), 2).shuffleGrouping("clicks");
        builder.setBolt("log", new Log()).shuffleGrouping("pages");
        Config conf = new Config();
        StormSubmitter.submitTopology("endless-clicks", conf, builder.createTopology());
    }
}
