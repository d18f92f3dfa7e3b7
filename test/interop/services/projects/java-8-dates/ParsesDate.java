import java.text.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

/** A program for Storm 1. Its main and its bolt parse a date as Java 8 writes it, without a comma after the year. */
public class ParsesDate extends BaseRichSpout {
    private static final String DATE = "Mar 4, 2018 9:05:00 AM";

    private SpoutOutputCollector out;
    private boolean hasEmitted;

    public void open(Map conf, TopologyContext context, SpoutOutputCollector out) { this.out = out; }
    public void nextTuple() { if (!hasEmitted) out.emit(new Values(DATE), 1); hasEmitted = true; }
    public void fail(Object id) { hasEmitted = false; }
    public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("date")); }

    static int parseHour(String text) {
        return DateFormat.getDateTimeInstance(DateFormat.MEDIUM, DateFormat.MEDIUM, Locale.US).parse(text, new ParsePosition(0)).getHours();
    }

    public static void main(String[] args) throws Exception {
        parseHour(DATE);
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("dates", new ParsesDate());
        builder.setBolt("print", new BaseBasicBolt() {
            public void execute(Tuple tuple, BasicOutputCollector out) { System.out.println("hour=" + parseHour(tuple.getString(0))); }
            public void declareOutputFields(OutputFieldsDeclarer declarer) {}
        }).shuffleGrouping("dates");
        StormSubmitter.submitTopology("words", new Config(), builder.createTopology());
    }
}
