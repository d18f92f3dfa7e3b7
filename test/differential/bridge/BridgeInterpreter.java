import com.fasterxml.jackson.databind.ObjectMapper;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.storm.Config;
import org.apache.storm.generated.ComponentObject;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.multilang.ShellMsg;
import org.apache.storm.spout.ShellSpout;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.ShellBolt;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.utils.ShellLogHandler;
import org.apache.storm.utils.ShellProcess;
import org.apache.storm.utils.Utils;

/**
 * Runs a topology whose components are subprocesses, with Storm's own ShellSpout and ShellBolt. bridge.ts writes the request: the Thrift
 * and the conf of a submit, and the command of each component. The run is over when each task has printed its report, and Storm has let go
 * of all tuples or has had its time for that.
 */
public class BridgeInterpreter extends Interpreter {
    private static final String REPORT = "report ";

    private final List<String> reports = new ArrayList<>();
    private final List<Map<?, ?>> heldTuples = new ArrayList<>();
    private final Set<Integer> ports = new HashSet<>();
    private long lastReportMs;
    private int held;

    @Override
    @SuppressWarnings("unchecked")
    protected StormTopology build(Config conf) throws Exception {
        conf.putAll(new ObjectMapper().convertValue(description.get("conf"), Map.class));
        conf.put(Config.TOPOLOGY_MULTILANG_LOG_HANDLER, ReportReader.class.getName());
        StormTopology topology = Utils.thriftDeserialize(StormTopology.class, description.get("thrift").binaryValue());
        // A LocalCluster unpacks no archive, so there is no folder for the subprocesses to start in.
        topology.get_spouts().forEach((id, spec) -> {
            ShellSpout spout = new ShellSpout(getCommand(id));
            spout.changeChildCWD(false);
            spec.set_spout_object(ComponentObject.serialized_java(Utils.javaSerialize(spout)));
        });
        topology.get_bolts().forEach((id, spec) -> {
            ShellBolt bolt = new WatchedBolt(name, getCommand(id));
            bolt.changeChildCWD(false);
            spec.set_bolt_object(ComponentObject.serialized_java(Utils.javaSerialize(bolt)));
        });
        return topology;
    }

    @Override
    protected synchronized boolean isOver() {
        if (reports.size() < description.get("tasks").intValue()) return false;
        held = heldTuples.stream().mapToInt(Map::size).sum();
        return held == 0 || System.currentTimeMillis() > lastReportMs + description.get("releaseMs").longValue();
    }

    @Override
    protected Object getResult() {
        return Json.createObject("reports", reports, "heldTuples", held, "workers", ports.size());
    }

    private String[] getCommand(String id) {
        return Json.readStrings(description.get("commands").get(id)).toArray(String[]::new);
    }

    /** Shows the run which tuples ShellBolt holds, and tells it of an error. */
    private static class WatchedBolt extends ShellBolt {
        private final String name;

        WatchedBolt(String name, String[] command) {
            super(command);
            this.name = name;
        }

        @Override
        public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
            BridgeInterpreter run = find(name);
            synchronized (run) {
                run.heldTuples.add(getInputs());
            }
            super.prepare(conf, context, new OutputCollector(collector) {
                @Override
                public void reportError(Throwable error) {
                    if (run.error == null) run.error = error;
                }
            });
        }

        private Map<?, ?> getInputs() {
            try {
                Field inputs = ShellBolt.class.getDeclaredField("inputs");
                inputs.setAccessible(true);
                return (Map<?, ?>) inputs.get(this);
            } catch (ReflectiveOperationException missing) {
                throw new IllegalStateException(missing);
            }
        }
    }

    public static class ReportReader implements ShellLogHandler {
        private BridgeInterpreter run;
        private int port;

        @Override
        public void setUpContext(Class<?> owner, ShellProcess process, TopologyContext context) {
            run = find((String) context.getConf().get(Config.TOPOLOGY_NAME));
            port = context.getThisWorkerPort();
        }

        @Override
        public void log(ShellMsg message) {
            if (!message.getMsg().startsWith(REPORT)) return;
            synchronized (run) {
                run.reports.add(message.getMsg().substring(REPORT.length()));
                run.ports.add(port);
                run.lastReportMs = System.currentTimeMillis();
            }
        }
    }
}
