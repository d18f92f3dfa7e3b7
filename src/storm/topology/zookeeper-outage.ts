/** Lets a task wait out a ZooKeeper outage, because an error would end its worker. */
import { isStormLabError } from "../../platform/base/index.ts";
import { pause, type Runtime } from "../../runtime/index.ts";

/** The maximum outage to wait for: long enough to reboot the ZooKeeper machines. */
const outageMsMax = 600_000;
const retryMs = 500;

/**
 * Retries `work` while ZooKeeper is unavailable, so `work` must be idempotent. Rejects with any other error, and when
 * the outage lasts too long.
 */
export async function retryDuringOutage<T>(
  { clock, log, timers }: Pick<Runtime, "clock" | "log" | "timers">,
  work: (isRetry: boolean) => Promise<T>,
): Promise<T> {
  const endMs = clock.monotonicMs() + outageMsMax;
  for (let isRetry = false; ; isRetry = true) {
    try {
      return await work(isRetry);
    } catch (error) {
      const isOutage = isStormLabError(error) && error.retriable && error.code.startsWith("SL-ZK-");
      if (!isOutage || clock.monotonicMs() >= endMs) throw error;
      if (!isRetry) log.warn(`Waiting until ZooKeeper responds: ${error.message}`);
    }
    await pause(timers, retryMs);
  }
}
