package org.apache.storm.trident.topology.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.storm.shade.net.minidev.json.JSONValue;
import stormlab.check.RunStore;

/** Replaces Storm's class that stores Trident's progress in ZooKeeper. As in the original, values are kept as JSON. */
public class TransactionalState {
    private final String root;

    protected TransactionalState(Map<String, Object> conf, String id, String subroot) {
        root = "transactional/" + id + "/" + subroot + "/";
    }

    public static TransactionalState newUserState(Map<String, Object> conf, String id) {
        return new TransactionalState(conf, id, "user");
    }

    public static TransactionalState newCoordinatorState(Map<String, Object> conf, String id) {
        return new TransactionalState(conf, id, "coordinator");
    }

    public void setData(String path, Object value) {
        RunStore.put(root + path, JSONValue.toJSONString(value));
    }

    public Object getData(String path) {
        String text = RunStore.get(root + path);
        return text == null ? null : JSONValue.parse(text);
    }

    public void delete(String path) {
        RunStore.put(root + path, null);
    }

    public List<String> list(String path) {
        Set<String> children = new TreeSet<>();
        for (String rest : RunStore.list(path.isEmpty() ? root : root + path + "/")) {
            children.add(rest.split("/")[0]);
        }
        return new ArrayList<>(children);
    }

    public void mkdir(String path) {
        setData(path, null);
    }

    public void close() {}
}
