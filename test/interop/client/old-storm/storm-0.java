// For storm-core 0.9.7.
import backtype.storm.topology.TopologyBuilder;

class Backtype {
    public static void main(String[] args) {
        new TopologyBuilder().createTopology();
    }
}
