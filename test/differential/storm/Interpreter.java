import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.storm.Config;
import org.apache.storm.generated.StormTopology;

/**
 * Runs one description on Apache Storm. Oracle makes an instance for each run. Storm serializes components, so they keep only the run's
 * name, and reach the instance by {@link #find}.
 */
public abstract class Interpreter {
    static final Map<String, Interpreter> RUNNING = new ConcurrentHashMap<>();

    /** The name of the topology. No other run has it. */
    protected String name;
    protected JsonNode description;
    /** The first error that a component has thrown. It ends the run. */
    volatile Throwable error;

    /** An instance is never removed, since its topology stops only some time after its answer. */
    @SuppressWarnings("unchecked")
    public static <T extends Interpreter> T find(String name) {
        return (T) RUNNING.get(name);
    }

    /** Builds the topology, and adds to its conf. An exception means that Storm refuses the description. */
    protected abstract StormTopology build(Config conf) throws Exception;

    /** Says whether the result is complete. Oracle asks every few milliseconds, from a thread of its own. */
    protected abstract boolean isOver() throws Exception;

    /** Returns the result as maps, lists and plain values. It is written as JSON while the instance is locked. */
    protected abstract Object getResult();
}
