/* What the measured spouts emit, by shape. As ../rows.ts. */
import java.util.ArrayList;
import java.util.List;
import org.apache.storm.tuple.Values;

interface Rows {
    int FAT_BYTES = 10_240;
    String LONG_TEXT = "x".repeat(200);
    List<Integer> NUMBERS = List.of(1, 2, 3, 4, 5);
    String[] SENTENCES = Sentences.FIVE;

    Values at(int index);

    static Rows of(String shape) {
        switch (shape) {
            case "fat": {
                String[] texts = new String[SENTENCES.length];
                for (int i = 0; i < texts.length; i++) texts[i] = SENTENCES[i].repeat(FAT_BYTES).substring(0, FAT_BYTES);
                return from(texts);
            }
            case "clicks":
                return Clicks::at;
            case "sensors":
                return Sensors::at;
            case "distinct":
                return from(Sentences.distinct());
            case "mixed":
                return index -> new Values(
                        SENTENCES[index % SENTENCES.length], index, index / 3.0, index % 2 == 0, LONG_TEXT, new ArrayList<>(NUMBERS));
            default:
                return from(SENTENCES);
        }
    }

    private static Rows from(String[] texts) {
        return index -> new Values(texts[index % texts.length]);
    }
}
