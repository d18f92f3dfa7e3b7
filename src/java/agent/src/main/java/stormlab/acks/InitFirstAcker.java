package stormlab.acks;

import java.util.Arrays;
import java.util.Map;
import org.apache.storm.daemon.Acker;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.Values;
import org.apache.storm.utils.RotatingMap;
import org.apache.storm.utils.Time;
import org.apache.storm.utils.TupleUtils;

/**
 * Replaces Storm's acker, and answers as that one does when a tree's init arrives first.
 *
 * <p>In Storm the init nearly always wins that race, whereas one in a batch often loses it. The order matters for a
 * bolt that fails a tuple and then acks it in a {@code finally} block, or acks it twice: after a late init, Storm's
 * acker would ack the first tree, and let the second time out.
 */
public final class InitFirstAcker extends Acker {
    private static final long serialVersionUID = 1;

    /** Bounds the memory of a tree that has ended, whose last acks wait for an init that never comes. */
    private static final int EARLY_ACKS_MAX = 1024;

    private static final long[] NO_ACKS = {};

    private transient OutputCollector collector;
    private transient RotatingMap<Long, Tree> trees;

    private static final class Tree {
        final long startMs = Time.currentTimeMillis();

        /** The XOR of the init and all acks, which is zero for a complete tree. */
        long sum;

        /** It is negative until the init has arrived. */
        int spout = -1;

        /** The sum after each ack that has preceded both the init and a fail. */
        long[] earlySums = NO_ACKS;

        int earlyCount;
        boolean hasFailed;
        boolean hasReset;

        void addAck(long value) {
            sum ^= value;
            if (spout >= 0 || hasFailed) {
                return;
            }
            if (earlyCount == EARLY_ACKS_MAX) {
                earlyCount--;
            } else if (earlyCount == earlySums.length) {
                earlySums = Arrays.copyOf(earlySums, Math.max(4, 2 * earlyCount));
            }
            earlySums[earlyCount++] = sum;
        }

        /** Returns true if the tree would have been complete at some point, had this init come first. */
        boolean addInit(long value, int spoutTask) {
            boolean isComplete = value == 0;
            for (int i = 0; i < earlyCount; i++) {
                isComplete |= earlySums[i] == value;
            }
            sum ^= value;
            spout = spoutTask;
            earlySums = NO_ACKS;
            earlyCount = 0;
            return isComplete;
        }
    }

    @Override
    public void prepare(Map<String, Object> conf, TopologyContext context, OutputCollector collector) {
        super.prepare(conf, context, collector);
        this.collector = collector;
        trees = new RotatingMap<>(TIMEOUT_BUCKET_NUM);
        SharedAcker.share(context, collector);
    }

    @Override
    public void execute(Tuple input) {
        switch (input.getSourceStreamId()) {
            case ACKER_ACK_STREAM_ID:
                ack(input.getLong(0), input.getLong(1));
                break;
            case ACKER_INIT_STREAM_ID:
                init(input.getLong(0), input.getLong(1), input.getInteger(2));
                break;
            case ACKER_FAIL_STREAM_ID:
            case ACKER_RESET_TIMEOUT_STREAM_ID:
                failOrReset(input.getLong(0), input.getSourceStreamId().equals(ACKER_FAIL_STREAM_ID));
                break;
            default:
                if (TupleUtils.isTick(input)) {
                    trees.rotate();
                } else {
                    super.execute(input);
                }
                return;
        }
        collector.ack(input);
    }

    private void ack(Long root, long value) {
        Tree tree = findTree(root);
        tree.addAck(value);
        reply(root, tree, tree.sum == 0);
    }

    private void init(Long root, long value, int spout) {
        Tree tree = findTree(root);
        reply(root, tree, tree.addInit(value, spout));
    }

    private void failOrReset(Long root, boolean isFail) {
        Tree tree = findTree(root);
        tree.hasFailed |= isFail;
        tree.hasReset |= !isFail;
        // This restarts the tree's timeout.
        trees.put(root, tree);
        reply(root, tree, false);
    }

    private Tree findTree(Long root) {
        Tree tree = trees.get(root);
        if (tree == null) {
            tree = new Tree();
            trees.put(root, tree);
        }
        return tree;
    }

    private void reply(Long root, Tree tree, boolean isComplete) {
        if (tree.spout < 0 || !(isComplete || tree.hasFailed || tree.hasReset)) {
            return;
        }
        String stream = ACKER_RESET_TIMEOUT_STREAM_ID;
        if (isComplete || tree.hasFailed) {
            trees.remove(root);
            stream = isComplete ? ACKER_ACK_STREAM_ID : ACKER_FAIL_STREAM_ID;
        }
        tree.hasReset = false;
        collector.emitDirect(tree.spout, stream, new Values(root, Time.currentTimeMillis() - tree.startMs));
    }
}
