package stormlab.bridge;

import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.storm.trident.operation.CombinerAggregator;
import org.apache.storm.trident.tuple.TridentTuple;

/** Trident's {@code Sum} for old code. Storm 2 cuts the fraction off a Float, and a BigInteger down to 64 bits. */
public class Sum implements CombinerAggregator<Number> {
    private static final long serialVersionUID = 1;

    @Override
    public Number init(TridentTuple tuple) {
        return (Number) tuple.getValue(0);
    }

    /** Adds as Clojure does, which Storm 1 used: the wider type wins, and an overflow of a long throws. */
    @Override
    public Number combine(Number a, Number b) {
        if (a instanceof Double || a instanceof Float || b instanceof Double || b instanceof Float) {
            return a.doubleValue() + b.doubleValue();
        }
        if (a instanceof BigDecimal || b instanceof BigDecimal) {
            return new BigDecimal(a.toString()).add(new BigDecimal(b.toString()));
        }
        if (a instanceof BigInteger || b instanceof BigInteger) {
            return new BigInteger(a.toString()).add(new BigInteger(b.toString()));
        }
        return Math.addExact(a.longValue(), b.longValue());
    }

    @Override
    public Number zero() {
        return 0;
    }
}
