/** Tests which runs count as having a debugger, and which agent Java gets. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { hasDebugger } from "../../../../src/storm/conf/index.ts";
import { planDebugging } from "../../../../src/storm/java/local/index.ts";

const agent = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:5005";
const withOptions = (options: unknown) => ({ "topology.worker.childopts": options });

describe("the user's own debugging agent", () => {
  it("is found among other options, in a string and in a list", () => {
    const options = [`-Xmx1g ${agent}`, ["-Xmx1g", agent], "-Xrunjdwp:server=y", "-Dname=jdwp", null];
    assert.deepEqual(options.map(withOptions).map(hasDebugger), [true, true, true, false, false]);
  });

  it("is loaded by a local run, which then keeps running", () => {
    const { jvmOptions, until } = planDebugging({ conf: withOptions(`-Xmx1g ${agent}`) }, null) ?? {};
    assert.deepEqual([jvmOptions, until], [[agent], "ctrl-c"]);
    assert.equal(planDebugging({ conf: withOptions("-Xmx1g") }, null), null);
  });

  it("is replaced by --debugger, because Java refuses a second agent", () => {
    const options = planDebugging({ jvmOptions: [agent, "-ea"] }, 5006)?.jvmOptions;
    assert.match(options?.join(" ") ?? "", /^-ea \S+address=127\.0\.0\.1:5006$/);
  });
});
