import org.apache.storm.*;

/** Its bolt reads from a component that does not exist. */
public class MisspellsSpout {
    public static void main(String[] args) throws Exception {
        StormSubmitter.submitTopology("words", new Config(), Words.build("wrods", (conf, word) -> "").createTopology());
    }
}
