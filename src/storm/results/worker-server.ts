/** A worker tells its published values to the programs of its own machine. It reads them only when somebody asks. */
import { connectThrift, serveThrift } from "../../platform/rpc/index.ts";
import { WorkerService } from "../../platform/wire/thrift/index.ts";
import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { throttle } from "./throttle.ts";
import { limitValues, mergeByName, type PublishedValues, type ValuesByTask } from "./values.ts";

export interface WorkerAddress {
  /** The folder of the worker's log. */
  readonly artifacts: string;
  readonly topologyId: string;
  /** The port of its slot. */
  readonly port: number;
}

const host = "127.0.0.1";
/** The worker listens on any free port, and writes it into this file. */
const portFile = "results.port";
/** A worker that takes longer is in a long call of the author's code. */
const timeoutMs = 2000;

/** `read` returns null while the components are not open. Rejects with SL-RPC-LISTEN and `FsError`. */
export async function serveResults(
  runtime: Runtime,
  { artifacts, topologyId, port }: WorkerAddress,
  read: () => Promise<ValuesByTask | null>,
): Promise<AsyncDisposable> {
  const readJson = throttle(runtime, async () => {
    const values = await read();
    return JSON.stringify(values === null ? null : limitValues(mergeByName([values])));
  });
  const server = await serveThrift({
    runtime,
    host,
    port: 0,
    service: WorkerService,
    // The file outlives its worker, and another worker may get the same port.
    handlers: { getPublished: (asked) => (asked.id === topologyId && asked.port === port ? readJson() : null) },
  });
  try {
    await runtime.fs.writeFile(`${artifacts}/${portFile}`, Buffer.from(`${server.port}\n`));
  } catch (error) {
    await server.close();
    throw error;
  }
  return server;
}

/** Never rejects. `absent`: no worker has ever listened there. */
export async function fetchPublished(
  runtime: Runtime,
  { artifacts, topologyId, port }: WorkerAddress,
): Promise<PublishedValues | "absent" | "starting" | "silent"> {
  try {
    const listening = Number(await readTextIfExists(runtime.fs, `${artifacts}/${portFile}`));
    if (listening === 0) return "absent";
    const limits = { timeoutMs, connectTimeoutMs: timeoutMs };
    await using client = await connectThrift({ runtime, host, port: listening, service: WorkerService, ...limits });
    const json = await client.calls.getPublished({ id: topologyId, port });
    return (JSON.parse(json) as PublishedValues | null) ?? "starting";
  } catch {
    return "silent";
  }
}
