package stormlab.services;

import static org.objectweb.asm.Opcodes.ACONST_NULL;
import static org.objectweb.asm.Opcodes.ALOAD;
import static org.objectweb.asm.Opcodes.ARETURN;
import static org.objectweb.asm.Opcodes.INVOKESPECIAL;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;
import static org.objectweb.asm.Opcodes.RETURN;

import java.io.UnsupportedEncodingException;
import java.lang.reflect.Method;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.objectweb.asm.MethodVisitor;

/**
 * Runs the program's {@code main} again in its worker, before the components start. They then find the beans that they
 * would find in a LocalCluster. This {@code main} submits nothing, and stops where it would end its topology.
 */
public final class MainInWorker {
    /** The main class and its arguments, URL-encoded and comma-separated, or null. */
    private static final String ARGV = System.getProperty("storm-lab.worker.main");

    private static final String SELF = "stormlab/services/MainInWorker";
    private static final String SPRING_CONTEXT = "org/springframework/context/support/AbstractApplicationContext";
    private static final String THREAD_NAME = "program-main";
    private static final long SUBMISSION_SECS = 120;
    /**
     * The wait after a submission, because Spring may still be creating beans. A LocalCluster also takes seconds to
     * start.
     */
    private static final long AFTER_SUBMISSION_MS = 5000;

    private static final CountDownLatch SUBMITTED = new CountDownLatch(1);

    private MainInWorker() {}

    static void install(ServicesAgent agent) {
        if (ARGV == null) {
            return;
        }
        String cluster = "org/apache/storm/LocalCluster";
        agent.prepend("org/apache/storm/daemon/worker/WorkerState", "runWorkerStartHooks", code -> call(code, "run"));
        agent.prepend(cluster, "killTopology|shutdown|close", code -> call(code, "hold"));
        agent.prepend("java/lang/Runtime", "exit\\(", MainInWorker::callHoldMain);
        agent.prepend(SPRING_CONTEXT, "close\\(", MainInWorker::callHoldMain);
        agent.adapt(cluster, "<init>", code -> {
            code.visitVarInsn(ALOAD, 0);
            code.visitMethodInsn(INVOKESPECIAL, "java/lang/Object", "<init>", "()V", false);
            return endBody(code, RETURN);
        });
        agent.adapt(cluster, "submitTopology.*;$", code -> {
            call(code, "noteSubmission");
            code.visitInsn(ACONST_NULL);
            return endBody(code, ARETURN);
        });
        agent.adapt("org/apache/storm/StormSubmitter", "submitTopologyAs", code -> {
            call(code, "noteSubmission");
            return endBody(code, RETURN);
        });
    }

    /** Returns when the components may start. Rethrows any exception that {@code main} has thrown by then. */
    public static void run() throws InterruptedException, ExecutionException {
        FutureTask<Object> main = new FutureTask<>(MainInWorker::invokeMain);
        Thread thread = new Thread(main, THREAD_NAME);
        thread.start();
        SUBMITTED.await(SUBMISSION_SECS, TimeUnit.SECONDS);
        thread.join(AFTER_SUBMISSION_MS);
        if (main.isDone()) {
            main.get();
        }
    }

    public static void noteSubmission() {
        SUBMITTED.countDown();
    }

    /** Blocks the caller, because the code after a topology's kill often closes Spring or exits the JVM. */
    public static void hold() throws InterruptedException {
        Thread.currentThread().join();
    }

    /** Blocks a {@code main} that has submitted, before it can close Spring or exit the JVM. Other threads continue. */
    public static void holdMain(Object closed) throws InterruptedException {
        if (SUBMITTED.getCount() == 0 && Thread.currentThread().getName().equals(THREAD_NAME)) {
            hold();
        }
    }

    private static Object invokeMain() throws ReflectiveOperationException, UnsupportedEncodingException {
        try {
            String[] argv = ARGV.split(",", -1);
            for (int i = 0; i < argv.length; i++) {
                argv[i] = URLDecoder.decode(argv[i], "UTF-8");
            }
            Method main = Class.forName(argv[0]).getMethod("main", String[].class);
            main.setAccessible(true);
            return main.invoke(null, (Object) Arrays.copyOfRange(argv, 1, argv.length));
        } finally {
            SUBMITTED.countDown();
        }
    }

    private static void callHoldMain(MethodVisitor code) {
        ServicesAgent.callHook(code, SELF, "holdMain", "(Ljava/lang/Object;)V", 0);
    }

    private static void call(MethodVisitor code, String method) {
        code.visitMethodInsn(INVOKESTATIC, SELF, method, "()V", false);
    }

    /** Ends the new method body, and returns null so that ASM drops the old body. */
    private static MethodVisitor endBody(MethodVisitor code, int returnOpcode) {
        code.visitInsn(returnOpcode);
        code.visitMaxs(0, 0);
        return null;
    }
}
