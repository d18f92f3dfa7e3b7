package stormlab.bridge;

import java.util.List;
import java.util.Map;
import org.apache.storm.generated.ShellComponent;
import org.apache.storm.spout.ShellSpout;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;

/** Becomes the superclass of old shell spouts. Their emits cannot be redirected, because Storm's class makes them. */
public class OldShellSpout extends ShellSpout {
    private static final long serialVersionUID = 1;

    public OldShellSpout(ShellComponent component) {
        super(component);
    }

    public OldShellSpout(String... command) {
        super(command);
    }

    @Override
    public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
        super.open(conf, context, new SpoutOutputCollector(collector) {
            @Override
            public List<Integer> emit(String stream, List<Object> values, Object id) {
                return OldBehavior.ForSpoutOutputCollector.emit(collector, stream, values, id);
            }

            @Override
            public void emitDirect(int task, String stream, List<Object> values, Object id) {
                OldBehavior.ForSpoutOutputCollector.emitDirect(collector, task, stream, values, id);
            }
        });
    }
}
