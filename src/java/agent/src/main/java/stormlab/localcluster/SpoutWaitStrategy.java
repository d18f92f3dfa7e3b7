package stormlab.localcluster;

import stormlab.local.PauseSkips;
import stormlab.waits.SpoutWait;

/** A wait strategy that can skip Storm's one-millisecond pause after a {@code nextTuple} call that emits nothing. */
public final class SpoutWaitStrategy extends SpoutWait {
    private final PauseSkips skips = new PauseSkips();

    @Override
    public int idle(int count) throws InterruptedException {
        return skips.take() ? count : super.idle(count);
    }
}
