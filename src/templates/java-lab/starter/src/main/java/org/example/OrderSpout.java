package org.example;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.apache.storm.spout.SpoutOutputCollector;
import org.apache.storm.task.TopologyContext;
import org.apache.storm.topology.OutputFieldsDeclarer;
import org.apache.storm.topology.base.BaseRichSpout;
import org.apache.storm.tuple.Fields;
import org.apache.storm.tuple.Values;

/** Emits the lines of the file of orders. */
public class OrderSpout extends BaseRichSpout {
  private final String file;
  private final Queue<Integer> waiting = new ArrayDeque<>();
  private SpoutOutputCollector collector;
  private List<String> lines;

  public OrderSpout(String file) {
    this.file = file;
  }

  @Override
  public void open(Map<String, Object> conf, TopologyContext context, SpoutOutputCollector collector) {
    this.collector = collector;
    try {
      lines = TextFile.readLines(file);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
    for (int index = 0; index < lines.size(); index++) waiting.add(index);
  }

  @Override
  public void nextTuple() {
    Integer index = waiting.poll();
    if (index != null) collector.emit(new Values(lines.get(index)));
  }

  @Override
  public void declareOutputFields(OutputFieldsDeclarer declarer) {
    declarer.declare(new Fields("line"));
  }
}
