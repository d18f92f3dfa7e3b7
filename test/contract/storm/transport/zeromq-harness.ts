/** A harness that runs the transport contract on real ZeroMQ sockets, over tcp or ipc, within one process. */
import { join } from "../../../../src/platform/base/paths.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { createFrameTransport, createZeromqLinks } from "../../../../src/storm/transport/index.ts";
import { createTemporaryDirectory, eventually, findFreePorts, timeouts, withDeadline } from "../../../kit/index.ts";
import { getMarks, type TransportHarness, type WorkerOptions } from "./harness.ts";

/** Each of the three workers has a primary and an alternative address. */
const addressCount = 6;

const runtime = createRealRuntime({ name: "transport-contract", self: { command: [] }, links: createZeromqLinks() });

function createZeromqHarness(addresses: readonly string[], close: () => Promise<void>): TransportHarness {
  const getAddress = (worker: number, options?: WorkerOptions) => {
    const address = addresses[2 * (worker - 1) + (options?.elsewhere === true ? 1 : 0)];
    if (address === undefined) throw new Error(`no place for worker ${worker}`);
    return address;
  };
  return {
    encodes: true,
    getAddress,
    createTransport: (worker, options) =>
      createFrameTransport(runtime, {
        worker,
        topologyId: "word-count-1",
        listen: getAddress(worker, options),
        ...getMarks(options),
      }),
    finish: (promise, what) => withDeadline(promise, timeouts.response, what),
    until: async (condition, what) => {
      await eventually(() => (condition() ? true : undefined), timeouts.response, what);
    },
    close,
  };
}

export async function createTcpHarness(): Promise<TransportHarness> {
  const ports = await findFreePorts(addressCount);
  return createZeromqHarness(
    ports.map((port) => `tcp://127.0.0.1:${port}`),
    () => Promise.resolve(),
  );
}

export async function createIpcHarness(): Promise<TransportHarness> {
  const directory = await createTemporaryDirectory();
  const paths = Array.from({ length: addressCount }, (_, index) => `ipc://${join(directory.path, `worker-${index}`)}`);
  return createZeromqHarness(paths, async () => directory[Symbol.asyncDispose]());
}
