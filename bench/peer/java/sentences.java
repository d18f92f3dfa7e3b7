/* The sentences of the word counts for Apache Storm. As ../rows.ts. */
import java.util.ArrayList;
import java.util.List;

class Sentences {
    private static final int DISTINCT_WORDS = 1_000_000;
    static final String[] FIVE = {
        "the cow jumped over the moon",
        "an apple a day keeps the doctor away",
        "four score and seven years ago",
        "snow white and the seven dwarfs",
        "i am at two with nature",
    };

    /** As many words a sentence as the five sentences have, each word once. */
    static String[] distinct() {
        List<String> texts = new ArrayList<>();
        for (int next = 0; next < DISTINCT_WORDS; ) {
            int length = FIVE[texts.size() % FIVE.length].split(" ").length;
            StringBuilder text = new StringBuilder();
            for (int i = 0; i < length; i++) text.append(i == 0 ? "word" : " word").append(next++);
            texts.add(text.toString());
        }
        return texts.toArray(new String[0]);
    }
}
