/**
 * Runs one worker in a process of its own, for the tests with real processes.
 *
 *     receive ADDRESS          counts tuples; prints `ready`, `first …`, and a line of JSON at the tuple "end"
 *     send ADDRESS COUNT       sends 0 … COUNT−1 and "end" to ADDRESS, and ends
 */
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import {
  createFrameTransport,
  createZeromqLinks,
  type Endpoint,
  type TransportHandlers,
} from "../../../../src/storm/transport/index.ts";
import { createAddressedTuple } from "../../../kit/addressed-tuple.ts";

const runtime = createRealRuntime({ name: "worker", self: { command: [] }, links: createZeromqLinks() });
const print = (text: string) => process.stdout.write(`${text}\n`);

/** The number of tuples sent per event loop turn, like an executor. */
const burst = 500;
const lingerMs = 10_000;

function open(worker: number, listen: string, handlers: Partial<TransportHandlers>): Promise<Endpoint> {
  return createFrameTransport(runtime, { worker, topologyId: "word-count-1", listen }).open({
    onTuple: () => undefined,
    onPressure: () => undefined,
    onCongestion: () => undefined,
    onPeerUp: () => undefined,
    onFramesLost: () => undefined,
    onProblem: (error) => print(`problem ${error.message}`),
    ...handlers,
  });
}

async function receive(address: string): Promise<void> {
  let received = 0;
  let last = -1;
  let disorder = 0;
  let gaps = 0;
  let lost = 0;
  await open(2, address, {
    onTuple: ({ values: [value] }) => {
      if (typeof value !== "number") {
        print(JSON.stringify({ received, last, disorder, gaps, lost }));
        return;
      }
      if (received === 0) print(`first ${value}`);
      else if (value <= last) disorder++;
      else if (value !== last + 1) gaps++;
      received++;
      last = value;
    },
    onFramesLost: (_peer, frames) => {
      lost += frames;
    },
  });
  print("ready");
}

async function send(address: string, count: number): Promise<void> {
  let proceed = () => {};
  const endpoint = await open(1, "tcp://127.0.0.1:0", { onCongestion: (_peer, congested) => congested || proceed() });
  endpoint.connect(2, address);
  for (let i = 0; i < count; i++) {
    endpoint.send(2, createAddressedTuple(1, 1, 0, 1, 2, 3, 4, null, [i, "some words to carry"]));
    if (i % burst !== burst - 1) continue;
    endpoint.flush();
    await new Promise<void>((resolve) => {
      proceed = resolve;
      if (!endpoint.isCongested(2)) runtime.timers.soon(resolve);
    });
  }
  endpoint.send(2, createAddressedTuple(1, 1, 0, 0, 0, 0, 0, null, ["end"]));
  await endpoint.close(lingerMs);
}

const [role, address = "", count = "0"] = process.argv.slice(2);
if (role === "receive") await receive(address);
else await send(address, Number(count));
