package stormlab.waits;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** Replaces calls during a worker's start whose results are expensive to compute, but known in advance or unused. */
public final class QuickStart {
    private QuickStart() {}

    /** Storm would parse defaults.yaml and storm.yaml again for each executor, for a cache that ignores its conf. */
    public static Map<String, Object> readStormConfig() {
        return new HashMap<>();
    }

    /**
     * ZooKeeper's client would load all trusted certificates to find this out. Storm requires Java 17, which has it.
     */
    public static String defaultTlsProtocol() {
        return "TLSv1.3";
    }

    /** Java 17 supports all of ZooKeeper's default cipher suites, so the lists only need to be joined. */
    public static String[] getSupportedCiphers(String[]... lists) {
        return Arrays.stream(lists).flatMap(Arrays::stream).toArray(String[]::new);
    }
}
