package stormlab.bridge;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.storm.multilang.JsonSerializer;
import org.apache.storm.multilang.NoOutputException;
import org.apache.storm.multilang.ShellMsg;
import org.apache.storm.utils.Utils;

/** The multilang serializer of old topologies. The values from a subprocess have the types that Storm 1 gave them. */
public class OldJsonSerializer extends JsonSerializer {
    private static final long serialVersionUID = 1;

    /** Converting Storm's result would not be enough, because Storm 2.8.3 itself fails on a direct emit's task id. */
    @Override
    @SuppressWarnings("unchecked")
    public ShellMsg readShellMsg() throws IOException, NoOutputException {
        Map<String, Object> fields = (Map<String, Object>) OldJson.convert(readJson());
        fields.values().removeIf(value -> value == null);
        ShellMsg message = new ShellMsg();
        message.setCommand((String) fields.get("command"));
        message.setId(fields.get("id"));
        message.setTuple((List<Object>) fields.get("tuple"));
        message.setStream((String) fields.getOrDefault("stream", Utils.DEFAULT_STREAM_ID));
        message.setTask((Long) fields.getOrDefault("task", 0L));
        message.setNeedTaskIds((Boolean) fields.getOrDefault("need_task_ids", true));
        Object anchors = fields.getOrDefault("anchors", Collections.emptyList());
        for (Object anchor : anchors instanceof List ? (List<?>) anchors : Collections.singleton(anchors)) {
            message.addAnchor((String) anchor);
        }
        message.setMsg((String) fields.get("msg"));
        if (fields.get("level") instanceof Long) {
            message.setLogLevel(((Long) fields.get("level")).intValue());
        }
        message.setMetricName(fields.get("name") instanceof String ? (String) fields.get("name") : null);
        message.setMetricParams(fields.get("params"));
        return message;
    }

    /** Reads one message with Storm's private method. */
    private Object readJson() throws IOException, NoOutputException {
        try {
            Method read = JsonSerializer.class.getDeclaredMethod("readMessage");
            read.setAccessible(true);
            return read.invoke(this);
        } catch (InvocationTargetException thrown) {
            if (thrown.getCause() instanceof NoOutputException) {
                throw (NoOutputException) thrown.getCause();
            }
            throw thrown.getCause() instanceof IOException ? (IOException) thrown.getCause() : new IOException(thrown);
        } catch (ReflectiveOperationException thrown) {
            throw new IllegalStateException("storm-lab does not support this version of JsonSerializer", thrown);
        }
    }
}
