package stormlab.acks;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;

/** The thread that sends the batches of components that block in a call. It sleeps while no task is busy. */
final class Sweeper {
    private static final List<AckSender> SENDERS = new CopyOnWriteArrayList<>();
    private static final Thread THREAD = new Thread(Sweeper::run, "ack-sweeper");

    static {
        THREAD.setDaemon(true);
        THREAD.start();
    }

    private Sweeper() {}

    static void add(AckSender sender) {
        SENDERS.add(sender);
    }

    /** Call it after a sender has become busy. */
    static void wake() {
        LockSupport.unpark(THREAD);
    }

    private static void run() {
        while (true) {
            boolean isAnyBusy = false;
            for (AckSender sender : SENDERS) {
                sender.sweep();
                isAnyBusy |= sender.isBusy();
            }
            if (isAnyBusy) {
                LockSupport.parkNanos(AckSender.PERIOD_NANOS);
            } else {
                LockSupport.park();
            }
        }
    }
}
