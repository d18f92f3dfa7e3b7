/** Tests what the session adapter adds to the package node-zookeeper-client. */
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
