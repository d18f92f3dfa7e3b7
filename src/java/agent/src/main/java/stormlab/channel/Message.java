package stormlab.channel;

import java.util.List;
import java.util.Map;
import org.apache.storm.utils.Utils;

/** An event or a call from storm-lab. The format is defined in the Runtime's channel.ts. */
public final class Message {
    private final Map<String, Object> fields;

    Message(String line) {
        fields = Utils.parseJson(line);
    }

    /** Returns the name of the called method, as declared in this JVM's TypeScript interface. */
    public String getMethod() {
        return (String) fields.get("method");
    }

    /** Returns an argument that is a String, a Boolean, a List, a Map or null. */
    @SuppressWarnings("unchecked")
    public <T> T getArgument(int index) {
        return (T) ((List<?>) fields.get("args")).get(index);
    }

    /** Returns an argument that is a number. */
    public int getInt(int index) {
        return this.<Number>getArgument(index).intValue();
    }

    String formatResult(Object value) {
        return Json.format(Json.object("stormLab", "result", "id", fields.get("id"), "value", value));
    }

    static String formatEvent(String method, Object... args) {
        return "{\"stormLab\":\"event\",\"method\":\"" + method + "\",\"args\":" + Json.format(args) + "}";
    }
}
