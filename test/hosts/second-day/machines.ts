/** The interface shared by hosts and containers in the outage recovery tests. */
import assert from "node:assert/strict";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { type RunningProcess, timeouts, waitForOutput } from "../../kit/index.ts";

export interface Machines<Name extends string> extends AsyncDisposable {
  /** A folder shared with all machines, at the same path. */
  readonly shared: string;
  /** Runs storm-lab, which must succeed, and returns its output. */
  run(...args: string[]): Promise<string>;
  /** Causes an outage, on machine `index` (from 0) if applicable. Returns a check to run once tuples flow again. */
  cause(name: Name, index: number): Promise<() => Promise<void>>;
}

export const { clock, timers } = createRealRuntime({
  name: "test",
  self: { command: [process.execPath] },
  level: "error",
});

/** Repairs a wiped node1 as a user would. Afterwards nimbus leads, and has both topologies. */
export async function repairEmptyNode1(stormLab: (...args: string[]) => RunningProcess): Promise<void> {
  const run = (...args: string[]) => waitForOutput(stormLab(...args), timeouts.largeCluster);
  // `up` installs the node, but nimbus cannot lead without the code of the topologies.
  await run("up", "--yes").catch((error: Error) => assert.match(error.message, /doctor --fix/));
  await run("doctor", "--fix", "--yes");
  await run("up", "--yes");
  const list = await run("list");
  assert.match(list, /^stateful +ACTIVE/m);
  assert.match(list, /^recorded-word-count +ACTIVE/m);
}
