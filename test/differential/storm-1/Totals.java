import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.task.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

/** Counts and sums records by key. It prints its answer when the whole backlog has arrived, and again for any excess. */
class Totals {
    /** A tuple stands for `count` records whose numbers add up to `sum`. */
    static final Fields FIELDS = new Fields("key", "count", "sum");

    static final Semaphore FINISHED = new Semaphore(0);
    static volatile Totals latest;

    private final Map<String, Long> counts = new TreeMap<>();
    private final Map<String, Long> sums = new TreeMap<>();
    private final Object name;
    private long records;

    Totals(Map conf) {
        name = conf.get(Config.TOPOLOGY_NAME);
        latest = this;
    }

    static Values createRecord(long number) {
        return new Values("k" + number * number % 5, 1L, number);
    }

    void add(ITuple tuple) {
        counts.merge(tuple.getString(0), tuple.getLong(1), Long::sum);
        sums.merge(tuple.getString(0), tuple.getLong(2), Long::sum);
        records += tuple.getLong(1);
        if (records >= OldPrograms.BACKLOG) {
            System.out.println("answer " + name + ": " + this);
            FINISHED.release();
        } else if (records % 250 == 0) {
            // Like a database, it is slower than the source.
            Utils.sleep(1);
        }
    }

    public String toString() {
        return "counts " + counts + ", sums " + sums;
    }

    static class Sink extends BoltPrograms.Step {
        private Totals totals;

        public void prepare(Map conf, TopologyContext context, OutputCollector out) {
            super.prepare(conf, context, out);
            totals = new Totals(conf);
        }

        void process(Tuple tuple) {
            totals.add(tuple);
        }
    }
}
