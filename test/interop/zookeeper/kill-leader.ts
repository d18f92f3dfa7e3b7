/** Kills the leader of an ensemble whose servers listen on 127.0.0.1. */
import { fetchServerMode } from "../../../scripts/interop/four-letter-word.ts";
import type { ContractEnsemble } from "../../contract/zookeeper/world.ts";
import { eventually, timeouts } from "../../kit/index.ts";

/** Sends SIGKILL to the leader, and resolves when another server leads. */
export async function killLeader({ servers }: ContractEnsemble): Promise<void> {
  const findLeader = async () => {
    const modes = await Promise.all(servers.map(({ clientPort }) => fetchServerMode(clientPort)));
    return servers[modes.indexOf("leader")];
  };
  await (await eventually(findLeader, timeouts.cluster, "a leader")).kill();
  await eventually(findLeader, timeouts.cluster, "the next leader");
}
