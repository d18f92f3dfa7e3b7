// For storm-core 0.9.7.
import backtype.storm.transactional.TransactionalTopologyBuilder;

class Transactional {
    public static void main(String[] args) {
        new TransactionalTopologyBuilder("id", "spout", (backtype.storm.transactional.ITransactionalSpout<?>) null).buildTopology();
    }
}
