/** Checks when a supervisor makes an archive of Storm's classes for its Java workers. */

import assert from "node:assert/strict";
import { it } from "node:test";
import { SimulatedWorld } from "../../../../src/runtime/simulated/index.ts";
import { createClassArchive } from "../../../../src/storm/java/daemon/class-archive.ts";
import { posixOnly } from "../../../kit/index.ts";

function getFirstOptions(env: Record<string, string>): Promise<string[]> {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "a", name: "supervisor", env });
  const ask = async () => {
    await runtime.fs.makeDirectory("/jdk/lib/server");
    await runtime.fs.writeFile("/jdk/lib/server/classes.jsa", Buffer.from(""));
    return createClassArchive(runtime, "/storm")("/jdk");
  };
  return world.finish(ask(), { what: "the options" });
}

it("the first Java worker dumps its class list, unless the user has set a shared class archive", {
  skip: posixOnly("sh"),
}, async () => {
  assert.match(`${await getFirstOptions({ JAVA_TOOL_OPTIONS: "-Xss1m" })}`, /^-XX:DumpLoadedClassList=\/storm\//);
  assert.deepEqual(await getFirstOptions({ JAVA_TOOL_OPTIONS: "-Xss1m -XX:SharedArchiveFile=/own.jsa" }), []);
});
