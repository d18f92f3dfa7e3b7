import java.net.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.testing.*;
import org.apache.storm.topology.*;
import org.apache.storm.tuple.*;

/** Like a library, it has nothing to do with Storm. */
class JarLister {
    static URL[] list() {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        return loader instanceof URLClassLoader ? ((URLClassLoader) loader).getURLs() : new URL[0];
    }
}

class Scans {
    public static void main(String[] args) throws Exception {
        System.out.println("found " + (new URLClassLoader(JarLister.list(), null).findResource("Scans.class") != null));
        FeederSpout words = new FeederSpout(new Fields("word"));
        words.feed(new Values("cow"));
        TopologyBuilder builder = new TopologyBuilder();
        builder.setSpout("words", words);
        new LocalCluster().submitTopology("scans", new Config(), builder.createTopology());
    }
}
