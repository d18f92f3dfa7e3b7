/*
 * The word count from the same jar, with its words put in upper case by Apache Commons Text, which neither the jar nor Storm has:
 * the program needs it before it submits, and the workers do after that.
 */
import org.apache.commons.text.WordUtils;
import org.apache.storm.Config;
import org.apache.storm.StormSubmitter;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.topology.TopologyBuilder;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;

/** Arguments: folder for results, number of lines. */
class Capitals {
    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("lines", new Lines());
        builder.setBolt("capitals", new CapitalWords()).shuffleGrouping("lines");
        builder.setBolt("count", new Count()).fieldsGrouping("capitals", new Fields("word"));
        Config conf = new Config();
        conf.put("word-count.folder", args[0]);
        conf.put("word-count.lines", Integer.parseInt(args[1]));
        conf.put("word-count.pause.ms", 1);
        StormSubmitter.submitTopology(WordUtils.capitalize("capitals"), conf, builder.createTopology());
    }
}

class CapitalWords extends Split {
    @Override
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        String line = WordUtils.capitalize(tuple.getString(0));
        for (String word : line.split(" ")) collector.emit(new Values(word));
    }
}
