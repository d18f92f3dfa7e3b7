/**
 * The topologies that the benchmark edits. In each, a spout emits a text, and a bolt prints it.
 * An edit changes that text.
 */

const topologyName = "edited";

export function writeTypeScript(text: string): string {
  return `import { BaseBasicBolt, BaseRichSpout, type SpoutOutputCollector, TopologyBuilder, type Tuple } from "storm-lab";

class Once extends BaseRichSpout {
  private collector!: SpoutOutputCollector;
  private isDone = false;
  open(_conf, _context, collector) { this.collector = collector; }
  nextTuple() {
    if (this.isDone) return this.collector.exhausted();
    this.isDone = true;
    this.collector.emit(["${text}"], 1);
  }
  declareOutputFields(declarer) { return declarer.declare(["text"]); }
}

class Print extends BaseBasicBolt {
  execute(tuple: Tuple) { console.log("result " + tuple.getString(0)); }
  declareOutputFields() {}
}

export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("once", new Once());
  builder.setBolt("print", new Print()).shuffleGrouping("once");
  return { name: "${topologyName}", topology: builder.createTopology() };
};
`;
}

/** Returns the Java source. With `hasOwnCluster` it uses a LocalCluster like the tutorial, otherwise StormSubmitter. */
export function writeJava(text: string, hasOwnCluster: boolean): string {
  const submitter = hasOwnCluster ? "new LocalCluster()" : "StormSubmitter";
  return `import java.util.*;
import org.apache.storm.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

public class Edited {
    public static class Once extends BaseRichSpout {
        private SpoutOutputCollector collector;
        private boolean isDone;
        public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector given) { collector = given; }
        public void nextTuple() {
            if (!isDone) collector.emit(new Values("${text}"), 1);
            isDone = true;
        }
        public void declareOutputFields(OutputFieldsDeclarer declarer) { declarer.declare(new Fields("text")); }
    }

    public static class Print extends BaseBasicBolt {
        public void execute(Tuple tuple, BasicOutputCollector collector) { System.out.println("result " + tuple.getString(0)); }
        public void declareOutputFields(OutputFieldsDeclarer declarer) {}
    }

    public static void main(String[] args) throws Exception {
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("once", new Once());
        builder.setBolt("print", new Print()).shuffleGrouping("once");
        ${submitter}.submitTopology("${topologyName}", new Config(), builder.createTopology());
    }
}
`;
}
