package stormlab.stalls;

/** A call that has not returned while tuples or acks may wait. Its stack trace is that of the executor's thread. */
public final class Stall extends Exception {
    private static final long serialVersionUID = 1;

    /** How long the call has held up tuples. */
    final int seconds;

    /** True once the call has lasted longer than {@code getStallSecs} of stalls.ts allows. */
    public final boolean isOverdue;

    Stall(String method, int seconds, int tuples, boolean isOverdue, StackTraceElement[] frames) {
        super(method + " has not returned for " + seconds + " s and is blocking " + tuples
                + (tuples == 1 ? " tuple" : " tuples"));
        this.seconds = seconds;
        this.isOverdue = isOverdue;
        setStackTrace(frames);
    }

    /** Returns the sentence that {@code parseStall} of stalls.ts reads. */
    @Override
    public String toString() {
        return getMessage();
    }
}
