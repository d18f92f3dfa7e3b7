// For storm-core 1.1.1. Each class with a main method is one case.
import java.util.Map;
import org.apache.storm.shade.org.joda.time.DateTime;
import org.apache.storm.shade.org.json.simple.JSONValue;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.BaseBasicBolt;
import org.apache.storm.transactional.TransactionalTopologyBuilder;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.utils.*;

/** Only Storm calls execute. */
class Json extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
        JSONValue.parse(tuple.getString(0));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}

    static void greet() {}

    public static void main(String[] args) {
        new TopologyBuilder().setBolt("json", new Json());
    }
}

/** The call is in a lambda. */
class Joda {
    public static void main(String[] args) {
        new Thread(() -> System.out.println(DateTime.now())).start();
    }
}

class Transactional {
    public static void main(String[] args) {
        new TransactionalTopologyBuilder("id", "spout", (org.apache.storm.transactional.ITransactionalSpout) null);
    }
}

class Constructors {
    public static void main(String[] args) throws Exception {
        new NimbusClient(null, "localhost", 6627);
        new org.apache.storm.LocalCluster((Map) null);
    }
}

/** The call is behind an interface. */
class Unlisted {
    interface Job {
        void start();
    }

    public static void main(String[] args) {
        Job job = new Job() {
            public void start() {
                Time.startSimulating();
            }
        };
        job.start();
    }
}

/** No code that runs uses a missing API. */
class Harmless {
    public static void main(String[] args) {
        Json.greet();
        System.out.println(Joda.class);
        probe();
    }

    static void probe() {
        try {
            Time.startSimulating();
        } catch (NoSuchMethodError newerStorm) {
            // This Storm has no such method.
        }
    }

    static void unused() {
        DateTime.now();
    }
}

class UsesLibrary {
    public static void main(String[] args) {
        org.example.Library.log(false);
    }
}
