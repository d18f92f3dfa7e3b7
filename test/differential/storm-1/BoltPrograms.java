import java.io.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;
import org.apache.storm.windowing.*;

/** The ways in which old bolts emit, buffer and ack. */
class BoltPrograms {
    static class Step extends BaseRichBolt {
        OutputCollector out;
        TopologyContext context;

        public void prepare(Map conf, TopologyContext context, OutputCollector out) {
            this.out = out;
            this.context = context;
        }

        public void execute(Tuple tuple) {
            process(tuple);
            out.ack(tuple);
        }

        void process(Tuple tuple) {
            emitAs(tuple.getValue(0), tuple);
        }

        void emitAs(Object key, Tuple tuple) {
            out.emit(tuple, new Values(key, tuple.getValue(1), tuple.getValue(2)));
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(Totals.FIELDS);
            declarer.declareStream("again", Totals.FIELDS);
        }
    }

    static class NameTask extends Step {
        void process(Tuple tuple) {
            emitAs(tuple.getValue(0) + " in task " + context.getThisTaskIndex(), tuple);
        }
    }

    static class Order implements Serializable {
        String item;

        public String toString() {
            return "order of " + item;
        }
    }

    static void addAll() {
        OldPrograms.add("fields-grouping", 2, (builder, conf) -> {
            conf.setMaxSpoutPending(5000);
            builder.setSpout("source", new SpoutPrograms.OnePerCall());
            builder.setBolt("last", new NameTask(), 2).setNumTasks(4).fieldsGrouping("source", new Fields("key"));
        });
        OldPrograms.add("serializable-values", 2, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Polling() {
                void emitNext() {
                    Order order = new Order();
                    order.item = next % 3 == 0 ? "tea" : "rice";
                    out.emit(new Values(order, 1L, next++));
                }
            });
            builder.setBolt("last", new NameTask(), 2).fieldsGrouping("source", new Fields("sum"));
        });
        OldPrograms.add("bolt-that-follows-a-file", 1, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Trigger());
            builder.setBolt("last", new BaseBasicBolt() {
                public void execute(Tuple tuple, BasicOutputCollector out) {
                    for (long n = 0; n < OldPrograms.BACKLOG; n++) out.emit(Totals.createRecord(n));
                    Utils.sleep(TimeUnit.DAYS.toMillis(1));
                }

                public void declareOutputFields(OutputFieldsDeclarer declarer) {
                    declarer.declare(Totals.FIELDS);
                }
            }).shuffleGrouping("source");
        });
        OldPrograms.add("bolt-with-a-thread", 1, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Untracked());
            builder.setBolt("last", new Step() {
                ExecutorService pool;

                public void execute(Tuple tuple) {
                    if (pool == null) pool = Executors.newSingleThreadExecutor();
                    pool.execute(() -> super.execute(tuple));
                }
            }).shuffleGrouping("source");
        });
        // Most acks arrive after the spout's last emit.
        OldPrograms.add("flushing-at-ticks", 1, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Polling());
            builder.setBolt("last", new Step() {
                final Queue<Tuple> buffer = new ArrayDeque<>();

                public void execute(Tuple tuple) {
                    if (!TupleUtils.isTick(tuple)) buffer.add(tuple);
                    else while (!buffer.isEmpty()) super.execute(buffer.remove());
                }
            }).shuffleGrouping("source").addConfiguration(Config.TOPOLOGY_TICK_TUPLE_FREQ_SECS, 1);
        });
        OldPrograms.add("cycle", 1, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Untracked());
            builder.setBolt("last", new Step() {
                void process(Tuple tuple) {
                    if (tuple.getString(0).endsWith("++")) super.process(tuple);
                    else out.emit("again", new Values(tuple.getString(0) + "+", 1L, tuple.getLong(2) / 2));
                }
            }).shuffleGrouping("source").shuffleGrouping("last", "again");
        });
        OldPrograms.add("join-in-a-map", 1, (builder, conf) -> {
            builder.setSpout("orders", new SpoutPrograms.Untracked());
            builder.setSpout("payments", new SpoutPrograms.Untracked());
            builder.setBolt("last", new NameTask() {
                final Set<Long> unmatched = new HashSet<>();

                void process(Tuple tuple) {
                    if (!unmatched.add(tuple.getLong(2))) super.process(tuple);
                }
            }, 2).fieldsGrouping("orders", new Fields("sum")).fieldsGrouping("payments", new Fields("sum"));
        });
        // The sum of each window depends on the order of the tuples.
        OldPrograms.add("tumbling-window", 1, (builder, conf) -> {
            builder.setSpout("source", new SpoutPrograms.Untracked());
            builder.setBolt("last", new BaseWindowedBolt() {
                OutputCollector out;

                public void prepare(Map conf, TopologyContext context, OutputCollector out) {
                    this.out = out;
                }

                public void execute(TupleWindow window) {
                    long count = 0;
                    long sum = 0;
                    for (Tuple tuple : window.get()) sum += ++count * tuple.getLong(2);
                    out.emit(new Values("weighted", count, sum));
                }

                public void declareOutputFields(OutputFieldsDeclarer declarer) {
                    declarer.declare(Totals.FIELDS);
                }
            }.withTumblingWindow(new BaseWindowedBolt.Count(1000))).shuffleGrouping("source");
        });
    }
}
