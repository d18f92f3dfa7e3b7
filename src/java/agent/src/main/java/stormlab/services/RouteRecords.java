package stormlab.services;

import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ASTORE;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.storm.cluster.ClusterUtils;
import org.apache.storm.cluster.IStateStorage;
import org.apache.storm.daemon.worker.WorkerState;
import org.apache.storm.utils.Utils;
import org.slf4j.LoggerFactory;
import stormlab.reflect.Reflection;

/**
 * Records a topology's routes for {@code storm-lab status}, in the format of src/services/routes.ts. Those of
 * {@code main} go into the topology's conf, and those of a worker into ZooKeeper.
 */
public final class RouteRecords {
    private static final String SELF = "stormlab/services/RouteRecords";
    private static final long RETRY_MS = 5000;

    /** ConnectionHooks limits the number of records. */
    private static final Set<String> RECORDS = ConcurrentHashMap.newKeySet();

    private static final BlockingQueue<String> UNSTORED = new LinkedBlockingQueue<>();

    private RouteRecords() {}

    static void install(ServicesAgent agent) {
        if (System.getProperty("worker.id") != null) {
            agent.prepend("org/apache/storm/daemon/worker/WorkerState", "runWorkerStartHooks", code -> {
                code.visitVarInsn(ALOAD, 0);
                code.visitMethodInsn(INVOKESTATIC, SELF, "startStoring", "(Ljava/lang/Object;)V", false);
            });
        } else {
            agent.prepend("org/apache/storm/StormSubmitter", "submitTopologyAs", code -> {
                code.visitVarInsn(ALOAD, 1);
                code.visitMethodInsn(INVOKESTATIC, SELF, "addToConf", "(Ljava/util/Map;)Ljava/util/Map;", false);
                code.visitVarInsn(ASTORE, 1);
            });
        }
    }

    static void add(String record) {
        if (RECORDS.add(record)) {
            UNSTORED.add(record);
        }
    }

    /** Returns the conf to submit. The program's own map is not changed. */
    public static Map<String, Object> addToConf(Map<String, Object> conf) {
        if (conf == null || RECORDS.isEmpty()) {
            return conf;
        }
        Map<String, Object> copy = new HashMap<>(conf);
        copy.put("storm-lab.main.routes", new ArrayList<>(RECORDS));
        return copy;
    }

    /** Stores the records on a thread of its own, so that no connection waits for ZooKeeper. */
    public static void startStoring(Object worker) {
        Thread thread = new Thread(() -> storeAll((WorkerState) worker), "storm-lab-routes");
        thread.setDaemon(true);
        // Storm's own handler would end the worker.
        thread.setUncaughtExceptionHandler((ended, thrown) -> warn(thrown));
        thread.start();
    }

    private static void storeAll(WorkerState worker) {
        IStateStorage storage = Reflection.get(worker, "stateStorage");
        String folder = ClusterUtils.errorPath(worker.getTopologyId(), "__routes");
        try {
            while (true) {
                String record = UNSTORED.take();
                try {
                    storage.mkdirs(
                            folder + "/" + Utils.urlEncodeUtf8(record), Utils.getWorkerACL(worker.getTopologyConf()));
                } catch (RuntimeException thrown) {
                    warn(thrown);
                    UNSTORED.add(record);
                    Thread.sleep(RETRY_MS);
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private static void warn(Throwable thrown) {
        LoggerFactory.getLogger(RouteRecords.class).warn("A redirection could not be recorded: {}", thrown.toString());
    }
}
