/* The sentences of the word counts, for Apache Storm and for Flink. As ../rows.ts. */
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

class Sentences {
    private static final int DISTINCT_WORDS = 1_000_000;
    private static final int SCATTERED_ORDERS = 4;
    private static String[] scattered;
    static final String[] FIVE = {
        "the cow jumped over the moon",
        "an apple a day keeps the doctor away",
        "four score and seven years ago",
        "snow white and the seven dwarfs",
        "i am at two with nature",
    };

    /** As many words a sentence as the five sentences have, each word once. */
    static String[] distinct() {
        return join(IntStream.range(0, DISTINCT_WORDS).toArray()).toArray(new String[0]);
    }

    /**
     * The same words in several random orders. The tasks of a process share them, so that they take little of its heap.
     */
    static synchronized String[] scattered() {
        if (scattered != null) return scattered;
        int[] words = IntStream.range(0, DISTINCT_WORDS).toArray();
        List<String> texts = new ArrayList<>();
        long random = 1;
        for (int order = 0; order < SCATTERED_ORDERS; order++) {
            for (int last = words.length - 1; last > 0; last--) {
                random = random * 48_271 % 2_147_483_647;
                int other = (int) (random % (last + 1));
                int word = words[last];
                words[last] = words[other];
                words[other] = word;
            }
            texts.addAll(join(words));
        }
        scattered = texts.toArray(new String[0]);
        return scattered;
    }

    private static List<String> join(int[] words) {
        List<String> texts = new ArrayList<>();
        for (int next = 0; next < words.length; ) {
            int length = FIVE[texts.size() % FIVE.length].split(" ").length;
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < length; i++) text.append(i == 0 ? "word" : " word").append(words[next++]);
            texts.add(text.toString());
        }
        return texts;
    }
}
