package stormlab.waits;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.windowing.WindowLifecycleListener;
import org.junit.jupiter.api.Test;

class EarlyAcksTest {
    @Test
    void acksEachTupleOnceAndOnlyAfterItsWindow() {
        List<String> calls = new ArrayList<>();
        EarlyAcks acks = new EarlyAcks(new WindowLifecycleListener<Tuple>() {
            @Override
            public void onActivation(List<Tuple> tuples, List<Tuple> added, List<Tuple> expired, Long endMs) {
                calls.add("window");
            }

            @Override
            public void onExpiry(List<Tuple> tuples) {
                calls.add("ack " + tuples.size());
            }
        });
        List<Tuple> window = Collections.singletonList(createTuple());
        acks.onActivation(window, window, Collections.emptyList(), 0L);
        acks.onExpiry(window);
        acks.onExpiry(Collections.singletonList(createTuple()));
        assertEquals("[window, ack 1, ack 0, ack 1]", calls.toString());
    }

    private static Tuple createTuple() {
        Class<?>[] types = {Tuple.class};
        return (Tuple) Proxy.newProxyInstance(Tuple.class.getClassLoader(), types, (proxy, method, args) -> null);
    }
}
