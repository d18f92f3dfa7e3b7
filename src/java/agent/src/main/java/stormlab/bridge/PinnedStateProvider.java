package stormlab.bridge;

import java.util.HashMap;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.state.State;
import org.apache.storm.state.StateFactory;
import org.apache.storm.state.StateProvider;
import org.apache.storm.task.TopologyContext;

/**
 * Opens a bolt's state under the task id with which it was first stored. Storm names a state after the task's current
 * id, which depends on all other components. bolt-states.ts installs this class, and sets its keys.
 */
public final class PinnedStateProvider implements StateProvider {
    private static final String PROVIDER_KEY = "storm-lab.state.provider";
    private static final String FIRST_TASKS_KEY = "storm-lab.state.first.tasks";

    @Override
    public State newState(String namespace, Map<String, Object> conf, TopologyContext context) {
        Map<String, Object> original = new HashMap<>(conf);
        original.put(Config.TOPOLOGY_STATE_PROVIDER, conf.get(PROVIDER_KEY));
        String component = context.getThisComponentId();
        Number first = (Number) ((Map<?, ?>) conf.get(FIRST_TASKS_KEY)).get(component);
        String current = component + "-" + context.getThisTaskId();
        // A persistent window has several states, whose names have a suffix.
        if (first == null || !(namespace + "-").startsWith(current + "-")) {
            return StateFactory.getState(namespace, original, context);
        }
        String pinned = component + "-" + (first.intValue() + context.getThisTaskIndex());
        return StateFactory.getState(pinned + namespace.substring(current.length()), original, context);
    }
}
