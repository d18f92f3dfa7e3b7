/**
 * Collects the results of a topology's workers from their supervisors. Nimbus forwards them without parsing or caching
 * them. It reads the cluster's services itself.
 */

import { connectThrift } from "../../../network/rpc/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { Supervisor } from "../../../platform/wire/thrift/index.ts";
import { type ClusterServices, deferStoredReader } from "../../results/open-stored.ts";
import type { NimbusContext } from "../nimbus-context.ts";
import type { NimbusCalls } from "../readiness.ts";
import { requireStored } from "./topology-calls.ts";

const connectTimeoutMs = 2000;
/** The timeout of a call to a supervisor: twice as long as the supervisor waits for its workers. */
const timeoutMs = 4000;
/** The response must fit in a 16 MB Thrift frame. */
const bytesMax = 15_000_000;

type ResultsArgs = Parameters<NimbusCalls["getWorkerResults"]>[0];

export function createResultsCalls(context: NimbusContext, services: ClusterServices | undefined, signal: AbortSignal) {
  const loadTopology = (id: string) => requireStored(context, id);
  const openStored = deferStoredReader({ runtime: context.runtime, services, loadTopology, signal });
  return {
    async getServiceResults({ id, rows_max: rowsMax }) {
      // Check that the topology still exists, because the reader's cache may outlive it. Return an empty list instead
      // of an error, because its workers may still have results to show.
      if ((await context.store.read(id)) === null) return "[]";
      return JSON.stringify(await (await openStored()).readServices(id, rowsMax));
    },
    async getWorkerResults(args) {
      const assignment = await context.state.getAssignment(args.id);
      const nodes = [...(assignment?.node_host ?? [])];
      const responses = await Promise.all(nodes.map(([node, host]) => askSupervisor(context, args, node, host)));
      let bytes = 0;
      return responses.flat().filter(({ json }) => {
        bytes += Buffer.byteLength(json);
        return bytes <= bytesMax;
      });
    },
  } satisfies Partial<NimbusCalls>;
}

/** Returns an empty result if the supervisor does not respond. The client reports that to the user. */
async function askSupervisor({ runtime, state }: NimbusContext, args: ResultsArgs, node: string, host: string) {
  const port = (await state.getSupervisorInfo(node))?.server_port;
  if (port === undefined) return [];
  try {
    await using client = await connectThrift({ runtime, host, port, service: Supervisor, connectTimeoutMs, timeoutMs });
    return [{ host, json: await client.calls.getWorkerResults(args) }];
  } catch (error) {
    runtime.log.debug(
      `Could not get the results of ${args.id} from the supervisor at ${host}:${port}: ${getErrorMessage(error)}`,
    );
    return [];
  }
}
