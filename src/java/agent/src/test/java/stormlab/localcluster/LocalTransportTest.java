package stormlab.localcluster;

import static java.util.Collections.singletonList;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.storm.messaging.IConnection;
import org.apache.storm.messaging.netty.BackPressureStatus;
import org.junit.jupiter.api.Test;

class LocalTransportTest {
    @Test
    void tellsTheSendersOfItsTopologyWhichTasksAreFull() {
        LocalTransport transport = new LocalTransport();
        AtomicBoolean[] own = {new AtomicBoolean(false), new AtomicBoolean(true)};
        AtomicBoolean[] other = {new AtomicBoolean(false), new AtomicBoolean(true)};
        transport.connect("words", "localhost", 1, own).close();
        transport.connect("other", "localhost", 2, other).close();
        try (IConnection server = transport.bind("words", 1, batch -> {}, () -> null)) {
            server.sendBackPressureStatus(new BackPressureStatus("worker", singletonList(0), singletonList(1)));
        }
        assertEquals("[true, false] [false, true]", Arrays.toString(own) + " " + Arrays.toString(other));
    }
}
