package stormlab.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Collections;
import java.util.Map;
import org.apache.storm.Config;
import org.junit.jupiter.api.Test;

class OldBehaviorTest {

    @Test
    void addsTheOldDefaultsAndKeepsWhatIsSet() {
        Map<String, Object> conf =
                OldBehavior.adapt(Collections.singletonMap(Config.TOPOLOGY_DISABLE_LOADAWARE_MESSAGING, false));
        assertEquals(false, conf.get(Config.TOPOLOGY_DISABLE_LOADAWARE_MESSAGING));
        assertEquals(true, conf.get(Config.TOPOLOGY_FALL_BACK_ON_JAVA_SERIALIZATION));
    }

    @Test
    void widensOnlyIntegers() {
        assertEquals(3L, OldBehavior.toLong(3));
        assertThrows(ClassCastException.class, () -> OldBehavior.toLong(3.5));
    }
}
