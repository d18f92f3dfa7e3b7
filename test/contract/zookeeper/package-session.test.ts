/** Tests what the session adapter adds to the package node-zookeeper-client. */
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { it } from "node:test";
import { loadPackageSessionAdapter, openZooKeeper } from "../../../src/zookeeper/index.ts";
import { eventually, findFreePorts, timeouts } from "../../kit/index.ts";
import { runtime } from "./world.ts";

const countTimers = () => process.getActiveResourcesInfo().filter((kind) => kind === "Timeout").length;

it("leaves no timer behind when a client is closed while its socket is connecting", async () => {
  const adapter = await loadPackageSessionAdapter();
  const [port] = await findFreePorts(1);
  const before = countTimers();
  const client = openZooKeeper(runtime, { servers: `127.0.0.1:${port}`, sessionTimeoutMs: timeouts.command }, adapter);
  // The package opens its socket in the next tick.
  await new Promise((resolve) => process.nextTick(resolve));
  await client.close();
  await eventually(
    async () => (countTimers() <= before ? true : undefined),
    timeouts.reaction,
    "the end of the timers",
  );
});

it("moves on from a server that accepts a connection but stays silent, if it should skip slow servers", async () => {
  const adapter = await loadPackageSessionAdapter();
  await using silent = createServer((socket) => socket.resume()).listen(0, "127.0.0.1");
  await once(silent, "listening");
  const address = `127.0.0.1:${(silent.address() as AddressInfo).port}`;
  const options = { servers: [address, address, address].join(), sessionTimeoutMs: timeouts.command };
  await using _client = openZooKeeper(runtime, { ...options, skipsSlowServers: true }, adapter);
  await once(silent, "connection");
  await once(silent, "connection", { signal: AbortSignal.timeout(4000) });
});
