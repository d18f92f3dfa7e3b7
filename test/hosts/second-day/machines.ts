/** What the machines of a second day have in common, whether they are hosts or containers. */
import assert from "node:assert/strict";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { type RunningProcess, timeouts, waitForOutput } from "../../kit/index.ts";

export interface Machines<Name extends string> extends AsyncDisposable {
  /** A folder that all of them have at the same path as this machine. */
  readonly shared: string;
  /** Runs storm-lab, which must succeed, and returns its output. */
  run(...args: string[]): Promise<string>;
  /**
   * `index`: the machine from 0, if the outage concerns any one.
   * Returns what the caller must check once tuples flow again.
   */
  cause(name: Name, index: number): Promise<() => Promise<void>>;
}

export const { clock, timers } = createRealRuntime({
  name: "test",
  self: { command: [process.execPath] },
  level: "error",
});

/** Does what the owner of an empty node1 does. Afterwards nimbus leads, and has both topologies. */
export async function repairEmptyNode1(stormLab: (...args: string[]) => RunningProcess): Promise<void> {
  const run = (...args: string[]) => waitForOutput(stormLab(...args), timeouts.largeCluster);
  // It installs the node, but nimbus cannot lead without the code of the topologies.
  await run("up", "--yes").catch((error: Error) => assert.match(error.message, /doctor --fix/));
  await run("doctor", "--fix", "--yes");
  await run("up", "--yes");
  const list = await run("list");
  assert.match(list, /^stateful +ACTIVE/m);
  assert.match(list, /^recorded-word-count +ACTIVE/m);
}
