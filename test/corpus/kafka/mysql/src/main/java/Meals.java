import java.sql.*;
import java.util.*;
import org.apache.storm.*;
import org.apache.storm.jdbc.bolt.JdbcInsertBolt;
import org.apache.storm.jdbc.common.*;
import org.apache.storm.jdbc.mapper.SimpleJdbcMapper;
import org.apache.storm.kafka.spout.*;
import org.apache.storm.topology.*;
import org.apache.storm.topology.base.*;
import org.apache.storm.tuple.*;

/** Saves the meals of a topic in MySQL. Arguments: `batch`, `steps`, `transaction` or `storm-jdbc`, and a JDBC URL. */
public class Meals {
  static final String ADD =
      "INSERT INTO total (canteen, fen) VALUES (?, ?) ON DUPLICATE KEY UPDATE fen = fen + VALUES(fen)";

  static class Parse extends BaseBasicBolt {
    public void execute(Tuple tuple, BasicOutputCollector collector) {
      String[] cells = tuple.getStringByField("value").split(",");
      collector.emit(new Values(cells[0], cells[1], Long.valueOf(cells[3])));
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {
      declarer.declare(new Fields("id", "canteen", "fen"));
    }
  }

  static class Save extends BaseBasicBolt {
    final String kind;
    final String url;
    Connection connection;
    PreparedStatement insert;
    int tuples;

    Save(String kind, String url) {
      this.kind = kind;
      this.url = url;
    }

    public void execute(Tuple tuple, BasicOutputCollector collector) {
      try {
        if (connection == null) {
          connection = DriverManager.getConnection(url, "root", "example");
          connection.setAutoCommit(!kind.equals("transaction"));
          insert = connection.prepareStatement("INSERT IGNORE INTO meal VALUES (?, ?, ?)");
        }
        for (int at = 0; at < 3; at++) insert.setObject(at + 1, tuple.getValue(at));
        if (kind.equals("batch")) {
          insert.addBatch();
          if (++tuples % 8 == 0) insert.executeBatch();
        } else if (insert.executeUpdate() == 1) {
          try (PreparedStatement add = connection.prepareStatement(ADD)) {
            for (int at = 1; at < 3; at++) add.setObject(at, tuple.getValue(at));
            add.executeUpdate();
          }
        }
        if (kind.equals("transaction")) connection.commit();
      } catch (SQLException error) {
        throw new IllegalStateException(error);
      }
    }

    public void declareOutputFields(OutputFieldsDeclarer declarer) {}
  }

  static IRichBolt createInsertBolt(String url) {
    Map<String, Object> pool = new HashMap<>();
    pool.put("jdbcUrl", url);
    pool.put("username", "root");
    List<Column> columns = Arrays.<Column>asList(new Column("canteen", Types.VARCHAR), new Column("fen", Types.BIGINT));
    return new JdbcInsertBolt(new HikariCPConnectionProvider(pool), new SimpleJdbcMapper(columns)).withInsertQuery(ADD);
  }

  public static void main(String[] args) throws Exception {
    IRichBolt save =
        args[0].equals("storm-jdbc") ? createInsertBolt(args[1]) : new BasicBoltExecutor(new Save(args[0], args[1]));
    TopologyBuilder builder = new TopologyBuilder();
    builder.setSpout("meals", new KafkaSpout<>(KafkaSpoutConfig.builder("127.0.0.1:1", "meals").setGroupId("g").build()));
    builder.setBolt("parse", new Parse(), 2).shuffleGrouping("meals");
    builder.setBolt("save", save).shuffleGrouping("parse");
    StormSubmitter.submitTopology("meals", new Config(), builder.createTopology());
  }
}
