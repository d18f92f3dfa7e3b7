package stormlab.channel;

import java.util.Base64;
import org.apache.storm.generated.ComponentObject;
import org.apache.storm.generated.StormTopology;
import org.apache.storm.utils.Utils;

/** Writes a topology for the channel. storm-lab reads its graph, and finds names in the serialized components. */
public final class TopologyText {
    /** The size limit for all components together, which is well below the channel's maximum line length. */
    private static final int BYTES_MAX = 16_000_000;

    private TopologyText() {}

    /** Returns the topology as base64-encoded Thrift. A component that exceeds its share of the limit is left empty. */
    public static String encode(StormTopology topology) {
        StormTopology copy = topology.deepCopy();
        int share = BYTES_MAX / Math.max(1, copy.get_spouts_size() + copy.get_bolts_size());
        copy.get_spouts().values().forEach(spout -> spout.set_spout_object(limit(spout.get_spout_object(), share)));
        copy.get_bolts().values().forEach(bolt -> bolt.set_bolt_object(limit(bolt.get_bolt_object(), share)));
        return Base64.getEncoder().encodeToString(Utils.thriftSerialize(copy));
    }

    private static ComponentObject limit(ComponentObject object, int bytesMax) {
        boolean fits = object.is_set_serialized_java() && object.get_serialized_java().length <= bytesMax;
        return fits ? object : ComponentObject.serialized_java(new byte[0]);
    }
}
