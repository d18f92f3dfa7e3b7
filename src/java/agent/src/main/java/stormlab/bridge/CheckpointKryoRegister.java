package stormlab.bridge;

import com.esotericsoftware.kryo.Kryo;
import org.apache.storm.serialization.SerializationRegister;
import org.apache.storm.spout.CheckPointState;

/**
 * Storm 2.8.3 does not register the action in its own checkpoint tuples, so a stateful bolt fails as soon as they cross
 * workers. Storm finds this class as a service in the jar.
 */
public final class CheckpointKryoRegister implements SerializationRegister {
    @Override
    public void register(Kryo kryo) {
        kryo.register(CheckPointState.Action.class);
    }
}
