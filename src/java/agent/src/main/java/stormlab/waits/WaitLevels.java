package stormlab.waits;

import java.util.Map;
import org.apache.storm.utils.ObjectReader;

/** The settings of Storm's default wait strategy. A user who changes one of them gets that strategy. */
final class WaitLevels {
    private static final String[] KEYS = {"level1.count", "level2.count", "level3.sleep.millis"};

    private WaitLevels() {}

    /**
     * Returns true if the conf changes a level.
     *
     * @param kind "spout", "bolt" or "backpressure"
     * @param defaults the three values in Storm's defaults.yaml
     */
    static boolean differ(Map<String, Object> conf, String kind, int... defaults) {
        for (int i = 0; i < KEYS.length; i++) {
            Object value = conf.get("topology." + kind + ".wait.progressive." + KEYS[i]);
            if (ObjectReader.getInt(value, defaults[i]) != defaults[i]) {
                return true;
            }
        }
        return false;
    }
}
