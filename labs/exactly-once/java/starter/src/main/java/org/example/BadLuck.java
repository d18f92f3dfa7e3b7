package org.example;

/**
 * Twice in a run the worker dies, as by kill -9. The run's number says where.
 * 每次运行 worker 崩溃两次，位置由编号决定。
 */
public class BadLuck {
    private static final int DEATHS = 2;

    /** `counted` is the number of lines counted so far. 已经数了这么多行。 */
    public static void strike(Checkpoint checkpoint, int run, long counted) {
        long before = checkpoint.read("deaths");
        if (before < DEATHS && counted >= lineOf(run, before)) {
            checkpoint.write("deaths", before + 1);
            System.out.println("the worker dies after " + counted + " lines");
            Runtime.getRuntime().halt(1);
        }
    }

    /** Once in the first part of the text, once in the second. 一次在前部，一次在中部。 */
    private static long lineOf(long run, long death) {
        double part = Text.LINES / (DEATHS + 1.0);
        double chance = (run * 7919 + death * 104729) % 1000 / 1000.0;
        return Math.round(part * (death + 0.5 + chance * 0.5));
    }
}
