package stormlab.bridge;

import org.apache.storm.trident.operation.CombinerAggregator;
import org.apache.storm.trident.tuple.TridentTuple;

/** Trident's {@code Count} for old code. Storm 2 reads a small stored count as an Integer, which its Count refuses. */
public class Count implements CombinerAggregator<Number> {
    private static final long serialVersionUID = 1;

    @Override
    public Long init(TridentTuple tuple) {
        return 1L;
    }

    @Override
    public Long combine(Number a, Number b) {
        return combine(Long.valueOf(a.longValue()), Long.valueOf(b.longValue()));
    }

    /** Storm's own signature, which a program may call or override. */
    public Long combine(Long a, Long b) {
        return a + b;
    }

    @Override
    public Long zero() {
        return 0L;
    }
}
