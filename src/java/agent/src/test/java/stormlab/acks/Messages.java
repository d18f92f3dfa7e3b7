package stormlab.acks;

import java.util.List;
import org.apache.storm.task.GeneralTopologyContext;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.TupleImpl;
import org.objenesis.ObjenesisStd;

/** Creates tuples without a topology. */
final class Messages {
    static final int SENDER = 7;

    private static final GeneralTopologyContext CONTEXT = new ObjenesisStd().newInstance(GeneralTopologyContext.class);

    private Messages() {}

    static Tuple of(String stream, Object... values) {
        return new TupleImpl(CONTEXT, List.of(values), stream.equals("__tick") ? "__system" : "sender", SENDER, stream);
    }
}
