/**
 * Runs `storm-lab local` for tests. It writes topology files, reads the last line as JSON,
 * and finds the processes of a run.
 */

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "../../src/platform/base/paths.ts";
import { type RunningProcess, repositoryRoot, startStormLab, type TemporaryDirectory, timeouts } from "../kit/index.ts";
import { errorLabels } from "./output-patterns.ts";

/** Disables colours and stack traces, regardless of the test environment. */
export const plain = { NO_COLOR: undefined, FORCE_COLOR: undefined, STORM_LAB_VERBOSE: undefined };
export const solution = join(repositoryRoot, "src", "examples", "word-count", "topology.ts");
export const starter = join(repositoryRoot, "labs", "word-count", "starter", "topology.ts");
/** Arguments that make `solution` count 59 words instead of a million. */
export const shortInput = ["--input", join(repositoryRoot, "labs", "word-count", "text", "sample.txt")];

export interface JsonResult {
  readonly counts: Readonly<Record<string, number>>;
  readonly seconds: number;
  readonly components: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
}

export function startLocal(args: readonly string[], env: Readonly<Record<string, string>> = {}): RunningProcess {
  return startStormLab(["local", ...args], { env: { ...plain, ...env } });
}

/** Runs the topology to successful completion, and parses the last output line. */
export async function runLocalJson(
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<{
  readonly result: JsonResult;
  readonly stderr: string;
}> {
  await using run = startLocal([...args, "--output", "json"], env);
  await run.assertExit(0, timeouts.command);
  const lines = run.stdout.trimEnd().split("\n");
  return { result: JSON.parse(lines.at(-1) ?? "") as JsonResult, stderr: run.stderr };
}

/**
 * Writes a topology. Spout "s" emits 0 … 4 in field "v", replays what fails, and says when it is done.
 * Bolt "b" has two executors and is `class Bolt extends Base`, whose `execute` acks. `wire` may add to the builder.
 */
export async function writeTopologyFile(
  directory: TemporaryDirectory,
  parts: { readonly bolt?: string; readonly wire?: string; readonly conf?: string },
): Promise<string> {
  const path = directory.join("topology.mjs");
  await writeFile(
    path,
    `import { BaseRichBolt, BaseRichSpout, TopologyBuilder } from "storm-lab";
class Spout extends BaseRichSpout {
  left = [0, 1, 2, 3, 4];
  open(_conf, _context, out) { this.out = out; }
  nextTuple() {
    const next = this.left.shift();
    if (next === undefined) this.out.exhausted();
    else this.out.emit([next], next);
  }
  fail(id) { this.left.push(id); }
  declareOutputFields(declarer) { declarer.declare(["v"]); }
}
class Base extends BaseRichBolt {
  prepare(_conf, _context, out) { this.out = out; }
  execute(tuple) { this.out.ack(tuple); }
  declareOutputFields(declarer) { declarer.declare(["v"]); }
}
class Bolt extends Base { ${parts.bolt ?? ""} }
export default () => {
  const builder = new TopologyBuilder();
  builder.setSpout("s", () => new Spout());
  builder.setBolt("b", () => new Bolt(), 2).shuffleGrouping("s");
  ${parts.wire ?? ""}
  return { name: "test", conf: ${parts.conf ?? "{}"}, topology: builder.createTopology() };
};
`,
  );
  return path;
}

/**
 * Checks that standard error ends with the three lines of an error, without colours.
 * Stack frames of user code may follow.
 */
export function assertThreeLines(stderr: string, code: string): void {
  const lines = stderr.trimEnd().split("\n");
  const first = lines.findIndex((line) => line.startsWith(`✗ ${code} `));
  assert.ok(first >= 0, `no ${code} in:\n${stderr}`);
  assert.match(lines[first + 1] ?? "", new RegExp(`^ {2}${errorLabels.why} {2}\\S`));
  assert.match(lines[first + 2] ?? "", new RegExp(`^ {2}${errorLabels.fix} {2}\\S`));
  // The example topologies live in src, but they run as user code.
  for (const line of lines.filter((one) => !one.includes(`${repositoryRoot}/src/examples/`))) {
    const isOurs = line.includes(`${repositoryRoot}/dist/`) || line.includes(`${repositoryRoot}/src/`);
    assert.ok(!isOurs && !line.includes("node:internal"), `a stack of ours: ${line}`);
  }
}

/** Returns all living descendants of a process, from the process table. */
export function listDescendants(pid: number): number[] {
  const children = Map.groupBy(processTable(), ({ parent }) => parent);
  const found: number[] = [];
  const open = [pid];
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    for (const child of children.get(next) ?? []) {
      found.push(child.pid);
      open.push(child.pid);
    }
  }
  return found;
}

/** Returns a process's peak memory in MiB, or undefined if it has exited. */
export function readPeakMemoryMib(pid: number): number | undefined {
  try {
    const [, kib] = /^VmHWM:\s+(\d+) kB$/m.exec(readFileSync(`/proc/${pid}/status`, "utf8")) ?? [];
    return kib === undefined ? undefined : Number(kib) / 1024;
  } catch {
    return undefined;
  }
}

export function isAlive(pid: number): boolean {
  return processTable().some((each) => each.pid === pid);
}

/** Lists all processes except zombies. */
function processTable(): Array<{ readonly pid: number; readonly parent: number }> {
  return readdirSync("/proc").flatMap((name) => {
    if (!/^\d+$/.test(name)) return [];
    try {
      const stat = readFileSync(`/proc/${name}/stat`, "utf8");
      const [state, parent] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
      return state === "Z" || state === "X" ? [] : [{ pid: Number(name), parent: Number(parent) }];
    } catch {
      // The process has ended since the list was read.
      return [];
    }
  });
}
