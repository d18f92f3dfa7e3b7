package stormlab.acks;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.apache.storm.daemon.Acker;
import org.apache.storm.tuple.AddressedTuple;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.TupleImpl;
import org.apache.storm.tuple.Values;

/**
 * The format of a batch: several messages of one stream, from one task to another. An init, an ack and an acker's reply
 * all consist of a tree's id and one number; an init also names its sender.
 *
 * <p>A batch is its first message with further values, which Storm ignores. So if a worker is replaced by an older one
 * while a batch is on its way, the rest is only lost, like any message to a worker that has ended.
 */
public final class AckBatch {
    static final int MESSAGES_MAX = 64;

    private static final int MESSAGE_BYTES = 2 * Long.BYTES;

    /** The index of the value that holds all messages. */
    private static final int PACKED = 3;

    private final ByteBuffer packed = ByteBuffer.allocate(MESSAGES_MAX * MESSAGE_BYTES);
    private Tuple first;

    /** Fails and timeout resets are rare, and are sent at once. */
    static boolean mayHold(String stream) {
        return stream.equals(Acker.ACKER_ACK_STREAM_ID) || stream.equals(Acker.ACKER_INIT_STREAM_ID);
    }

    /** Returns the number of messages in an element of a queue, which is 1 unless it is a batch. */
    public static int countMessages(Object element) {
        if (!(element instanceof AddressedTuple)) {
            return 1;
        }
        Tuple tuple = ((AddressedTuple) element).tuple;
        boolean isBatch = mayHold(tuple.getSourceStreamId()) && tuple.size() > PACKED;
        return isBatch ? tuple.getBinary(PACKED).length / MESSAGE_BYTES : 1;
    }

    /** Returns the messages of a batch as Storm would have sent them. */
    public static Iterator<AddressedTuple> unpack(AddressedTuple batch) {
        Tuple tuple = batch.tuple;
        ByteBuffer packed = ByteBuffer.wrap(tuple.getBinary(PACKED));
        boolean isInit = tuple.getSourceStreamId().equals(Acker.ACKER_INIT_STREAM_ID);
        return new Iterator<AddressedTuple>() {
            @Override
            public boolean hasNext() {
                return packed.hasRemaining();
            }

            @Override
            public AddressedTuple next() {
                List<Object> values = new ArrayList<>(PACKED);
                values.add(packed.getLong());
                values.add(packed.getLong());
                if (isInit) {
                    values.add(tuple.getSourceTask());
                }
                return new AddressedTuple(batch.dest, copyWith(tuple, values));
            }
        };
    }

    int size() {
        return packed.position() / MESSAGE_BYTES;
    }

    void add(Tuple message) {
        if (first == null) {
            first = message;
        }
        packed.putLong(message.getLong(0)).putLong(message.getLong(1));
    }

    /** Empties this batch, and returns the tuple to send. */
    Tuple take() {
        Tuple tuple = first;
        if (size() > 1) {
            byte[] bytes = Arrays.copyOf(packed.array(), packed.position());
            tuple = copyWith(first, new Values(first.getValue(0), first.getValue(1), first.getSourceTask(), bytes));
        }
        first = null;
        packed.clear();
        return tuple;
    }

    private static Tuple copyWith(Tuple tuple, List<Object> values) {
        return new TupleImpl(
                tuple.getContext(),
                values,
                tuple.getSourceComponent(),
                tuple.getSourceTask(),
                tuple.getSourceStreamId());
    }
}
