package org.example;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import org.apache.storm.trident.operation.BaseFunction;
import org.apache.storm.trident.operation.TridentCollector;
import org.apache.storm.trident.tuple.TridentTuple;

/**
 * Gets a city and its total, and prints all totals as bars. The lab's check reads them.
 * 收到城市和总数，把所有总数打印成条形图。实验的检查要读它。
 */
public class Chart extends BaseFunction {
    private static final int WIDTH = 20;

    private final Map<String, Long> totals = new HashMap<>();

    @Override
    public void execute(TridentTuple tuple, TridentCollector collector) {
        totals.put(tuple.getString(0), tuple.getLong(1));
        long most = Math.max(1, Collections.max(totals.values()));
        System.out.println("cups by city 各城市的杯数");
        totals.entrySet().stream().sorted(Collections.reverseOrder(Map.Entry.comparingByValue())).forEach(city -> {
            String bar = String.join("", Collections.nCopies((int) (city.getValue() * WIDTH / most), "#"));
            System.out.println(String.format("%-10s %6d |%s", city.getKey(), city.getValue(), bar));
        });
    }
}
