/** Tests the commands of Apache's own daemons on a simulated machine. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { buildApacheDaemonCommand } from "../../../../src/storm/java/daemon/index.ts";
import { posixOnly } from "../../../kit/index.ts";
import { createMachine } from "./machine.ts";

it("Apache's supervisor gets the Java of this machine as JAVA_HOME, and the childopts of its storm.yaml", {
  skip: posixOnly("sh to find Java"),
}, async () => {
  const { world, runtime } = await createMachine(async () => 0);
  const config = "/storm/storm.yaml";
  await world.finish(runtime.fs.writeFile(config, Buffer.from("supervisor.childopts: -Xmx99m -Da=b\n")), {
    what: "the file",
  });
  const built = buildApacheDaemonCommand(runtime, { daemon: "supervisor", home: "/storm", config, overrides: [] });
  const { program, args, env } = await world.finish(built, { what: "the command" });
  assert.deepEqual([program, env.JAVA_HOME, env.STORM_HOME], ["/jdk/bin/java", "/jdk", "/storm"]);
  assert.match(args.join(" "), / -Xmx99m -Da=b .* org\.apache\.storm\.daemon\.supervisor\.Supervisor$/);
});
