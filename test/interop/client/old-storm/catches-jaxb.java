import org.apache.storm.*;
import org.apache.storm.testing.*;
import org.apache.storm.topology.*;
import org.apache.storm.tuple.*;

/** Calls nothing of JAXB, but Java loads the exception of each catch when it verifies the class. */
class CatchesJaxb {
    static void parse() throws Exception {}

    public static void main(String[] args) throws Exception {
        try {
            parse();
        } catch (javax.xml.bind.JAXBException unreadable) {
            return;
        }
        FeederSpout words = new FeederSpout(new Fields("word"));
        words.feed(new Values("cow"));
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", words);
        new LocalCluster().submitTopology("jaxb", new Config(), builder.createTopology());
    }
}
