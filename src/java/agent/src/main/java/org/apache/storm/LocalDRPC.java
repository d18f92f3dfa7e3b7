package org.apache.storm;

import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.storm.generated.DRPCExecutionException;
import org.apache.storm.generated.DRPCRequest;
import org.apache.storm.thrift.TException;
import org.apache.storm.utils.DRPCClient;
import org.apache.storm.utils.Utils;

/** Replaces Storm's LocalDRPC for {@code Submitter}. The program's calls go to the cluster's DRPC server. */
public class LocalDRPC implements ILocalDRPC {
    private static final AtomicLong STARTED_CALLS = new AtomicLong();
    private static final AtomicLong ENDED_CALLS = new AtomicLong();
    private static volatile boolean isUsed;

    public LocalDRPC() {
        isUsed = true;
    }

    /** Returns true if the program has created a LocalDRPC. */
    public static boolean isUsed() {
        return isUsed;
    }

    /** Returns true while a call waits for its response. */
    public static boolean isCalling() {
        return STARTED_CALLS.get() > ENDED_CALLS.get();
    }

    /** Returns the number of calls that have returned or thrown. */
    public static long countEndedCalls() {
        return ENDED_CALLS.get();
    }

    /** Without a service id, a DRPCSpout connects to the cluster's DRPC servers. */
    @Override
    public String getServiceId() {
        return null;
    }

    @Override
    public String execute(String function, String args) throws TException {
        STARTED_CALLS.incrementAndGet();
        Map<String, Object> conf = Utils.readStormConfig();
        try (DRPCClient client = DRPCClient.getConfiguredClient(conf)) {
            return client.execute(function, args);
        } finally {
            ENDED_CALLS.incrementAndGet();
        }
    }

    @Override
    public DRPCRequest fetchRequest(String function) {
        throw refuse();
    }

    @Override
    public void result(String id, String result) {
        throw refuse();
    }

    @Override
    public void failRequest(String id) {
        throw refuse();
    }

    @Override
    public void failRequestV2(String id, DRPCExecutionException thrown) {
        throw refuse();
    }

    @Override
    @Deprecated
    public void shutdown() {}

    @Override
    public void close() {}

    private static UnsupportedOperationException refuse() {
        return new UnsupportedOperationException("on a cluster, only the topology answers the calls of a LocalDRPC");
    }
}
