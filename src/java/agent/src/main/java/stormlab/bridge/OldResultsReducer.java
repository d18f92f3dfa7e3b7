package stormlab.bridge;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.storm.generated.Bolt;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.trident.drpc.ReturnResultsReducer;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.utils.Utils;
import stormlab.reflect.Reflection;

/** Writes the answer to a Trident DRPC call as Storm 1 did. Storm 2 writes an object without getters as {@code {}}. */
final class OldResultsReducer extends ReturnResultsReducer {
    private static final long serialVersionUID = 1;

    /** Replaces Storm's reducer in the serialized bolts, because Trident creates it only while building them. */
    static StormTopology install(StormTopology topology) {
        for (Bolt bolt : topology.get_bolts().values()) {
            byte[] bytes = bolt.get_bolt_object().get_serialized_java();
            if (new String(bytes, StandardCharsets.ISO_8859_1).contains(ReturnResultsReducer.class.getName())) {
                bolt.get_bolt_object().set_serialized_java(Utils.javaSerialize(readWithOldReducer(bytes)));
            }
        }
        return topology;
    }

    @Override
    public void complete(ReturnResultsState state, TridentCollector collector) {
        List<TridentTuple> results = Reflection.get(state, "results");
        Reflection.set(state, "results", StormJson.withJson(results, OldJson.format(results)));
        super.complete(state, collector);
    }

    private static Object readWithOldReducer(byte[] bytes) {
        try (ObjectInputStream in = new ReplacingStream(bytes)) {
            return in.readObject();
        } catch (IOException | ClassNotFoundException thrown) {
            throw new IllegalStateException("a bolt of this Trident topology cannot be deserialized", thrown);
        }
    }

    private static final class ReplacingStream extends ObjectInputStream {
        ReplacingStream(byte[] bytes) throws IOException {
            super(new ByteArrayInputStream(bytes));
            enableResolveObject(true);
        }

        @Override
        protected Object resolveObject(Object object) {
            return object.getClass() == ReturnResultsReducer.class ? new OldResultsReducer() : object;
        }
    }
}
