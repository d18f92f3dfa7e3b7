import java.util.*;
import java.util.concurrent.*;
import org.apache.storm.spout.*;
import org.apache.storm.task.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;
import org.apache.storm.utils.*;

/** The places from which old spouts emit. */
class SpoutPrograms {
    static class Source extends BaseRichSpout {
        SpoutOutputCollector out;
        TopologyContext context;
        long next;

        public void open(Map conf, TopologyContext context, SpoutOutputCollector out) {
            this.out = out;
            this.context = context;
            start();
        }

        void start() {}

        public void nextTuple() {}

        boolean hasNext() {
            return next < OldPrograms.BACKLOG;
        }

        void emitNext() {
            out.emit(Totals.createRecord(next), next++);
        }

        void emitRest() {
            while (hasNext()) emitNext();
        }

        /** Polls like a Kafka consumer, until the topology is killed. */
        void pollForever() {
            while (true) {
                emitRest();
                Utils.sleep(100);
            }
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(Totals.FIELDS);
        }
    }

    static class OnePerCall extends Source {
        public void nextTuple() {
            if (hasNext()) emitNext();
        }
    }

    static class Polling extends Source {
        public void nextTuple() {
            pollForever();
        }
    }

    static class Untracked extends Polling {
        void emitNext() {
            out.emit(Totals.createRecord(next++));
        }
    }

    /** Emits one tuple, which starts the work of a bolt. */
    static class Trigger extends OnePerCall {
        boolean hasNext() {
            return next == 0;
        }
    }

    /** Its script never finishes the first call of nextTuple. */
    static class Script extends ShellSpout implements IRichSpout {
        Script() {
            super("python3", "-c", String.join("\n",
                    "import json, os, sys",
                    "def send(**message): print(json.dumps(message), 'end', sep='\\n', flush=True)",
                    "send(pid=os.getpid())",
                    "while '\"next\"' not in (line := input()):",
                    "    if '\"activate\"' in line: send(command='sync')",
                    "for n in range(" + OldPrograms.BACKLOG + "):",
                    "    send(command='emit', tuple=['k%d' % (n % 2), 1, n], need_task_ids=False)",
                    "sys.stdin.read()"));
            changeChildCWD(false);
        }

        public void declareOutputFields(OutputFieldsDeclarer declarer) {
            declarer.declare(Totals.FIELDS);
        }

        public Map<String, Object> getComponentConfiguration() {
            return null;
        }
    }

    private static void add(String name, int workers, IRichSpout source) {
        OldPrograms.add(name, workers, (builder, conf) -> builder.setSpout("last", source));
    }

    static void addAll() {
        add("polling", 1, new Untracked());
        add("polling-two-workers", 2, new Polling());
        add("reading-in-open", 1, new Untracked() {
            void start() {
                emitRest();
            }
        });
        add("polling-in-activate", 1, new Untracked() {
            public void activate() {
                pollForever();
            }
        });
        add("polling-in-ack", 1, new Untracked() {
            public void nextTuple() {
                if (next == 0) out.emit(Totals.createRecord(next), next++);
            }

            public void ack(Object id) {
                pollForever();
            }
        });
        add("own-thread", 1, new Source() {
            public void nextTuple() {
                new Thread(this::emitRest).start();
                Utils.sleep(TimeUnit.DAYS.toMillis(1));
            }
        });
        add("blocking-queue", 1, new Source() {
            final BlockingQueue<Long> queue = new LinkedBlockingQueue<>();

            void start() {
                new Thread(() -> {
                    while (hasNext()) queue.add(next++);
                }).start();
            }

            public void nextTuple() {
                try {
                    while (true) out.emit(Totals.createRecord(queue.take()));
                } catch (InterruptedException killed) {
                    throw new RuntimeException(killed);
                }
            }
        });
        // An ack within the loop would throw a ConcurrentModificationException. The last record needs all other acks.
        add("iterating-over-unacked", 1, new Source() {
            final Set<Long> unacked = new HashSet<>();

            public void nextTuple() {
                if (!hasNext()) return;
                for (next = 1; hasNext(); next++) unacked.add(next);
                for (Long number : unacked) out.emit(Totals.createRecord(number), number);
            }

            public void ack(Object id) {
                if (unacked.remove(id) && unacked.isEmpty()) out.emit(Totals.createRecord(0));
            }
        });
        OldPrograms.add("replaying-in-fail", 1, (builder, conf) -> {
            builder.setSpout("source", new Source() {
                public void nextTuple() {
                    emitRest();
                }

                public void fail(Object id) {
                    out.emit(new Values("replayed", 1L, id), id);
                }
            });
            builder.setBolt("last", new BoltPrograms.Step() {
                public void execute(Tuple tuple) {
                    if (tuple.getString(0).equals("k1")) out.fail(tuple);
                    else super.execute(tuple);
                }
            }).shuffleGrouping("source");
        });
        OldPrograms.add("direct", 1, (builder, conf) -> {
            builder.setSpout("source", new Polling() {
                void emitNext() {
                    out.emitDirect(context.getComponentTasks("last").get((int) next % 2), Totals.createRecord(next++));
                }

                public void declareOutputFields(OutputFieldsDeclarer declarer) {
                    declarer.declare(true, Totals.FIELDS);
                }
            });
            builder.setBolt("last", new BoltPrograms.NameTask(), 2).directGrouping("source");
        });
    }
}
