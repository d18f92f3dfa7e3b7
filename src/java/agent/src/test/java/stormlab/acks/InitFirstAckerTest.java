package stormlab.acks;

import static org.apache.storm.daemon.Acker.ACKER_ACK_STREAM_ID;
import static org.apache.storm.daemon.Acker.ACKER_FAIL_STREAM_ID;
import static org.apache.storm.daemon.Acker.ACKER_INIT_STREAM_ID;
import static org.apache.storm.daemon.Acker.ACKER_RESET_TIMEOUT_STREAM_ID;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.apache.storm.daemon.Acker;
import org.apache.storm.task.OutputCollector;
import org.apache.storm.tuple.Tuple;
import org.junit.jupiter.api.Test;

class InitFirstAckerTest {
    private static final long ROOT = 5;
    private static final int SEEDS = 5000;

    @Test
    void answersAsStormsAckerAfterAnInit() {
        for (int seed = 0; seed < SEEDS; seed++) {
            List<Tuple> messages = generate(new Random(seed), true);
            assertEquals(run(new Acker(), messages), run(new InitFirstAcker(), messages), "seed " + seed);
        }
    }

    @Test
    void aLateInitEndsTheTreeAsAnEarlyOneDoesInStorm() {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Tuple> messages = generate(random, false);
            List<Tuple> late = new ArrayList<>(messages);
            late.add(random.nextInt(messages.size()), late.removeFirst());
            assertEquals(listEnds(new Acker(), messages), listEnds(new InitFirstAcker(), late), "seed " + seed);
        }
    }

    @Test
    void aResetBeforeTheInitReachesTheSpout() {
        Tuple reset = Messages.of(ACKER_RESET_TIMEOUT_STREAM_ID, ROOT);
        assertEquals(
                run(new Acker(), List.of(init(1), reset)).stream().sorted().toList(),
                run(new InitFirstAcker(), List.of(reset, init(1))).stream()
                        .sorted()
                        .toList());
    }

    @Test
    void aLargeTreeMayBeCompleteBeforeItsInit() {
        long[] values = new Random(1).longs(5000).toArray();
        List<Tuple> messages = new ArrayList<>();
        LongStream.of(values).forEach(value -> messages.add(Messages.of(ACKER_ACK_STREAM_ID, ROOT, value)));
        messages.add(init(LongStream.of(values).reduce(0, (sum, value) -> sum ^ value)));
        assertEquals(List.of("reply __ack_ack to 7 for 5"), listEnds(new InitFirstAcker(), messages));
    }

    /** Small values complete a tree often, and at any point. */
    private static List<Tuple> generate(Random random, boolean hasTicks) {
        List<Tuple> messages = new ArrayList<>(List.of(init(random.nextInt(8))));
        for (int count = random.nextInt(16); count > 0; count--) {
            messages.add(
                    switch (random.nextInt(hasTicks ? 16 : 10)) {
                        case 0 -> Messages.of(ACKER_FAIL_STREAM_ID, ROOT);
                        case 1, 2 -> Messages.of(ACKER_RESET_TIMEOUT_STREAM_ID, ROOT);
                        case 10, 11, 12, 13, 14, 15 -> Messages.of("__tick", 30);
                        default -> Messages.of(ACKER_ACK_STREAM_ID, ROOT, random.nextLong(1, 8));
                    });
        }
        return messages;
    }

    private static Tuple init(long value) {
        return Messages.of(ACKER_INIT_STREAM_ID, ROOT, value, Messages.SENDER);
    }

    private static List<String> listEnds(Acker acker, List<Tuple> messages) {
        return run(acker, messages).stream()
                .filter(call -> call.matches("reply __ack_(ack|fail) .*"))
                .toList();
    }

    /** Returns the acker's calls of its collector. */
    private static List<String> run(Acker acker, List<Tuple> messages) {
        List<String> calls = new ArrayList<>();
        acker.prepare(Map.of(), null, new OutputCollector(null) {
            @Override
            public void emitDirect(int task, String stream, List<Object> values) {
                calls.add("reply " + stream + " to " + task + " for " + values.getFirst());
            }

            @Override
            public void ack(Tuple input) {
                calls.add("ack " + input.getSourceStreamId());
            }
        });
        messages.forEach(acker::execute);
        return calls;
    }
}
