/**
 * Asks nimbus to run a topology on the host that has its data. It uses an ordinary rebalance (docs/design/state.md).
 */
import { getErrorMessage } from "../../../platform/base/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import { NimbusClient } from "../../client/index.ts";
import type { StormConf } from "../../conf/index.ts";
import { automaticHostKey, topologyHostKey } from "../../topology/index.ts";

/** The timeout is short, because the worker cannot run while it waits, and its successor will retry. */
const timeoutMs = 3000;

/** Returns true if nimbus is now moving the topology, even if another worker asked first. Never rejects. */
export async function moveToHost(
  runtime: Runtime,
  conf: StormConf,
  topologyId: string,
  host: string,
): Promise<boolean> {
  const nimbus = new NimbusClient({ runtime, conf, retryTimes: 0 });
  const fetchState = async () => {
    const { name, status } = await nimbus.calls.getTopologySummary({ id: topologyId }, { timeoutMs });
    const stored = JSON.parse(await nimbus.calls.getTopologyConf({ id: topologyId }, { timeoutMs }));
    return { name, isMoving: status === "REBALANCING" || stored[topologyHostKey] != null };
  };
  try {
    const { name, isMoving } = await fetchState();
    if (isMoving) return true;
    const options = {
      wait_secs: 0,
      skips_drain: true,
      topology_conf_overrides: JSON.stringify({ [topologyHostKey]: host, [automaticHostKey]: host }),
    };
    await nimbus.calls.rebalance({ name, options }, { timeoutMs });
    return true;
  } catch (error) {
    // Another worker may have asked at the same moment.
    if ((await fetchState().catch(() => null))?.isMoving) return true;
    runtime.log.warn(`Could not ask nimbus to move the topology to ${host}: ${getErrorMessage(error)}`);
    return false;
  } finally {
    await nimbus.close();
  }
}
