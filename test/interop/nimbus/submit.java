import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.storm.StormSubmitter;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.thrift.TDeserializer;

/** Submits a topology from a Thrift file with Storm's own StormSubmitter. */
class Submit {
    public static void main(String[] args) throws Exception {
        StormTopology topology = new StormTopology();
        new TDeserializer().deserialize(topology, Files.readAllBytes(Path.of(args[1])));
        StormSubmitter.submitTopology(args[0], Map.of("topology.workers", 1), topology);
        System.exit(0);
    }
}
