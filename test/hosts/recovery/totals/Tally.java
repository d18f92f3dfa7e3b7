package tally;

import java.io.Serializable;
import java.util.Map;
import java.util.TreeMap;

/** Counts words. This class is packed as a library jar, so a worker cannot start without that jar. */
public class Tally implements Serializable {
  private final Map<String, Integer> counts = new TreeMap<>();

  public void add(String word, int count) {
    counts.merge(word, count, Integer::sum);
  }

  public Map<String, Integer> getCounts() {
    return counts;
  }
}
