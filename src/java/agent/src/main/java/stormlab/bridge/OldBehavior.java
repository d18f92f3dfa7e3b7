package stormlab.bridge;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.storm.Config;
import org.apache.storm.ILocalCluster;
import org.apache.storm.LocalCluster;
import org.apache.storm.StormSubmitter;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.generated.SubmitOptions;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.thrift.TException;
import org.apache.storm.topology.BasicOutputCollector;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.tuple.TridentTuple;
import org.apache.storm.tuple.ITuple;
import org.apache.storm.tuple.Tuple;
import org.apache.storm.tuple.TupleImpl;

/**
 * Emulates the behaviour of Storm 0.x and 1.x for code written for them.
 *
 * <p>The classes ForX follow the rules of {@code RemovedMethods}. But Storm 2 still has these calls, so only old code
 * is redirected to them. Each emit first waits for room in an {@link Outbox}. Source: the same program on Storm 0.10.2,
 * 1.1.1 and 2.8.3; see test/interop/client/old-behaviour.test.ts.
 */
public final class OldBehavior {
    /** Storm 2 reads a longer number in the conf as a BigDecimal, and then refuses the conf because it has changed. */
    private static final int DOUBLE_CHARACTERS_MAX = 18;

    private static final Class<?> UNMODIFIABLE_LIST =
            Collections.unmodifiableList(new ArrayList<>()).getClass();

    private OldBehavior() {}

    /** Returns an adapted copy of a topology's conf, keeping the program's own settings. */
    static Map<String, Object> adapt(Map<String, Object> conf) {
        Map<String, Object> copy = conf == null ? new HashMap<>() : new HashMap<>(conf);
        copy.putIfAbsent(Config.TOPOLOGY_FALL_BACK_ON_JAVA_SERIALIZATION, true);
        copy.putIfAbsent(Config.TOPOLOGY_DISABLE_LOADAWARE_MESSAGING, true);
        for (Map.Entry<String, Object> entry : copy.entrySet()) {
            Object value = entry.getValue();
            boolean hasManyDigits = value instanceof Double && value.toString().length() > DOUBLE_CHARACTERS_MAX;
            if (hasManyDigits) {
                entry.setValue(new BigDecimal(value.toString()));
            }
        }
        return copy;
    }

    /** Replaces a cast to Long. Storm 1 parsed every integer from a conf or a subprocess as a Long. */
    public static Long toLong(Object value) {
        return value instanceof Integer ? Long.valueOf((Integer) value) : (Long) value;
    }

    /** Replaces a cast to Double. Storm 1 parsed every non-integer number as a Double. */
    public static Double toDouble(Object value) {
        return value instanceof BigDecimal ? Double.valueOf(((BigDecimal) value).doubleValue()) : (Double) value;
    }

    /** Storm 1 dropped a tuple for a stream that its component has not declared. */
    static List<Integer> dropIfUndeclared(IllegalArgumentException refusal) {
        if (String.valueOf(refusal.getMessage()).startsWith("Unknown stream ID")) {
            return new ArrayList<>();
        }
        throw refusal;
    }

    public static final class ForStormSubmitter {
        public static void submitTopology(String name, Map<String, Object> conf, StormTopology topology)
                throws TException {
            StormSubmitter.submitTopology(name, adapt(conf), topology);
        }

        public static void submitTopology(
                String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options)
                throws TException {
            StormSubmitter.submitTopology(name, adapt(conf), topology, options);
        }

        public static void submitTopologyWithProgressBar(String name, Map<String, Object> conf, StormTopology topology)
                throws TException {
            StormSubmitter.submitTopologyWithProgressBar(name, adapt(conf), topology);
        }

        public static void submitTopologyWithProgressBar(
                String name, Map<String, Object> conf, StormTopology topology, SubmitOptions options)
                throws TException {
            StormSubmitter.submitTopologyWithProgressBar(name, adapt(conf), topology, options);
        }
    }

    /** Old sources may have been compiled against Storm 2, whose method returns a value. */
    public static final class ForLocalCluster {
        public static LocalCluster.LocalTopology submitTopology(
                LocalCluster cluster, String name, Map<String, Object> conf, StormTopology topology) throws TException {
            return cluster.submitTopology(name, adapt(conf), topology);
        }
    }

    public static final class ForILocalCluster {
        public static ILocalCluster.ILocalTopology submitTopology(
                ILocalCluster cluster, String name, Map<String, Object> conf, StormTopology topology)
                throws TException {
            return cluster.submitTopology(name, adapt(conf), topology);
        }
    }

    public static final class ForTuple {
        public static Long getLong(Tuple tuple, int index) {
            return toLong(tuple.getValue(index));
        }

        public static Long getLongByField(Tuple tuple, String field) {
            return toLong(tuple.getValueByField(field));
        }

        /**
         * Gives the tuple a mutable list, because the list is immutable in Storm 2's local mode. Later calls see any
         * changes.
         */
        public static List<Object> getValues(Tuple tuple) throws ReflectiveOperationException {
            List<Object> values = tuple.getValues();
            if (!(tuple instanceof TupleImpl) || !UNMODIFIABLE_LIST.isInstance(values)) {
                return values;
            }
            Field field = TupleImpl.class.getDeclaredField("values");
            field.setAccessible(true);
            field.set(tuple, new ArrayList<>(values));
            return tuple.getValues();
        }
    }

    public static final class ForITuple {
        public static Long getLong(ITuple tuple, int index) {
            return toLong(tuple.getValue(index));
        }

        public static Long getLongByField(ITuple tuple, String field) {
            return toLong(tuple.getValueByField(field));
        }
    }

    public static final class ForTridentTuple {
        public static Long getLong(TridentTuple tuple, int index) {
            return toLong(tuple.getValue(index));
        }

        public static Long getLongByField(TridentTuple tuple, String field) {
            return toLong(tuple.getValueByField(field));
        }
    }

    public static final class ForOutputCollector {
        public static List<Integer> emit(OutputCollector collector, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(OutputCollector collector, Tuple anchor, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(anchor, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(OutputCollector collector, Collection<Tuple> anchors, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(anchors, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(OutputCollector collector, String stream, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(stream, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(OutputCollector collector, String stream, Tuple anchor, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(stream, anchor, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(
                OutputCollector collector, String stream, Collection<Tuple> anchors, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(stream, anchors, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static void emitDirect(OutputCollector collector, int task, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, values);
        }

        public static void emitDirect(OutputCollector collector, int task, Tuple anchor, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, anchor, values);
        }

        public static void emitDirect(
                OutputCollector collector, int task, Collection<Tuple> anchors, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, anchors, values);
        }

        public static void emitDirect(OutputCollector collector, int task, String stream, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, stream, values);
        }

        public static void emitDirect(
                OutputCollector collector, int task, String stream, Tuple anchor, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, stream, anchor, values);
        }

        public static void emitDirect(
                OutputCollector collector, int task, String stream, Collection<Tuple> anchors, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, stream, anchors, values);
        }
    }

    public static final class ForBasicOutputCollector {
        public static List<Integer> emit(BasicOutputCollector collector, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(BasicOutputCollector collector, String stream, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(stream, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static void emitDirect(BasicOutputCollector collector, int task, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, values);
        }

        public static void emitDirect(BasicOutputCollector collector, int task, String stream, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, stream, values);
        }
    }

    public static final class ForSpoutOutputCollector {
        public static List<Integer> emit(SpoutOutputCollector collector, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(SpoutOutputCollector collector, List<Object> values, Object id) {
            try {
                return OldEmits.prepare(collector).emit(values, id);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(SpoutOutputCollector collector, String stream, List<Object> values) {
            try {
                return OldEmits.prepare(collector).emit(stream, values);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static List<Integer> emit(
                SpoutOutputCollector collector, String stream, List<Object> values, Object id) {
            try {
                return OldEmits.prepare(collector).emit(stream, values, id);
            } catch (IllegalArgumentException refusal) {
                return dropIfUndeclared(refusal);
            }
        }

        public static void emitDirect(SpoutOutputCollector collector, int task, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, values);
        }

        public static void emitDirect(SpoutOutputCollector collector, int task, List<Object> values, Object id) {
            OldEmits.prepare(collector).emitDirect(task, values, id);
        }

        public static void emitDirect(SpoutOutputCollector collector, int task, String stream, List<Object> values) {
            OldEmits.prepare(collector).emitDirect(task, stream, values);
        }

        public static void emitDirect(
                SpoutOutputCollector collector, int task, String stream, List<Object> values, Object id) {
            OldEmits.prepare(collector).emitDirect(task, stream, values, id);
        }
    }

    public static final class ForTridentCollector {
        public static void emit(TridentCollector collector, List<Object> values) {
            OldEmits.prepare(collector).emit(values);
        }
    }
}
