/**
 * Runs the commands of one sequence, follows the hint of each rejected command, and checks the state after each
 * command.
 */
import assert from "node:assert/strict";
import type { ErrorCode } from "../../../src/platform/base/index.ts";
import { repositoryRoot, timeouts, waitForOutput } from "../../kit/index.ts";
import {
  applyCommand,
  type Command,
  createModel,
  isStopped,
  type Model,
  parseCommand,
} from "../../kit/sequences/model.ts";
import { expectExact, judgeState } from "../../kit/sequences/oracle.ts";
import { chooseRecovery, findPrerequisite, followAdvice, listAllowedRefusals } from "../../kit/sequences/refusals.ts";
import type { Sequence } from "../../kit/sequences/sequence.ts";
import type { ListedProcess } from "../cluster-processes.ts";
import { runtime } from "../zookeeper-process.ts";
import { buildArgs, topologyName } from "./command-line.ts";
import { Input } from "./input.ts";
import type { SequenceSite } from "./site.ts";

/** The counters of one run. A soak test sums them to verify that it has checked enough. */
export interface Outcome {
  readonly group: "done" | "refused" | "totals";
  readonly name: string;
}

interface Refusal {
  readonly code: ErrorCode;
  readonly message: string;
  readonly hints: readonly { readonly text: string }[];
}

export class SequenceRun {
  readonly outcomes: Outcome[] = [];
  readonly transcript: string[] = [];
  stepsBegun = 0;
  readonly #site: SequenceSite;
  readonly #sequence: Sequence;
  readonly #input: Input;
  #model: Model;

  constructor(site: SequenceSite, sequence: Sequence) {
    this.#site = site;
    this.#sequence = sequence;
    this.#input = new Input(site);
    this.#model = createModel(sequence);
  }

  /**
   * Runs the sequence, and rejects at the first failure. Finally gets the topology running again, so that the last
   * steps are checked too.
   */
  async run(): Promise<void> {
    for (const step of ["up", "submit"]) await this.#perform(parseCommand(step));
    this.outcomes.length = 0;
    for (const step of this.#sequence.steps) {
      this.stepsBegun++;
      await this.#perform(parseCommand(step));
    }
    if (this.#model.stopped.length > 0) await this.#perform(parseCommand("start"));
    if (this.#model.topology !== "running") await this.#perform(parseCommand("submit"));
  }

  /**
   * Runs a command after its prerequisites, and follows the hint if it is refused. The recursion ends because each
   * prerequisite or hint removes the condition that called for it.
   */
  async #perform(command: Command): Promise<void> {
    const model = this.#model;
    const prerequisite = findPrerequisite(model, command);
    if (prerequisite !== null) {
      await this.#perform(prerequisite);
      return this.#perform(command);
    }
    const allowed = listAllowedRefusals(model, command);
    const needsWorkers = command.name === "rebalance" || command.variants.includes("worker");
    const before = allowed.length > 0 || needsWorkers ? await this.#listProcesses() : [];
    // These lines are in flight while the command runs.
    await this.#input.appendRound();
    const startMs = runtime.clock.nowMs();
    const refusal = await this.#type(buildArgs(this.#site, model, command, listNewestWorkers(before)));
    if (refusal === null) return this.#recordSuccess(command, startMs);

    const { code, message, hints } = refusal;
    assert.ok(allowed.includes(code), `${code} is not expected here: ${JSON.stringify(refusal)}`);
    if (code === "SL-STATE-LOSS" && !isStopped(model, "zookeeper"))
      assert.match(message, /\b(rounds|count)\b/, `the refusal does not name the loss: ${message}`);
    const { offer, next } = followAdvice(model, command, code);
    assert.ok(
      hints.some(({ text }) => text.includes(offer)),
      `${code} does not offer ${offer}`,
    );
    this.outcomes.push({ group: "refused", name: code });
    await this.#check();
    assertSameProcesses(before, await this.#listProcesses());
    for (const each of next) await this.#perform(each);
  }

  async #recordSuccess(command: Command, startMs: number): Promise<void> {
    const { name, variants } = command;
    this.#model = applyCommand(this.#model, command);
    this.outcomes.push({ group: "done", name });
    if (["submit", "rebalance", "migrate"].includes(name) && !variants.includes("dry-run"))
      this.#input.replacedMs = startMs;
    if (variants.includes("inactive")) assert.equal(await this.#type(["activate", topologyName]), null);
    const { topology, isFileDeleted, isInterrupted, stopped } = this.#model;
    if (topology !== "running") return;
    if (isFileDeleted) return this.#perform(parseCommand(`submit:replace:${chooseRecovery(this.#model)}`));
    // Start the stopped daemons, because the killed worker cannot restart without them.
    if (isInterrupted && stopped.length > 0 && name === "kill-9") return this.#perform(parseCommand("start"));
    await this.#check();
  }

  /** Checks the state. This is left to the next check while the topology or ZooKeeper is not running. */
  async #check(): Promise<void> {
    const model = this.#model;
    if (model.topology !== "running" || model.isFileDeleted || isStopped(model, "zookeeper")) return;
    const timeoutMs = model.engine === "storm-lab" ? timeouts.command : timeouts.largeCluster;
    const counted = await this.#input.readState(model, timeoutMs);
    const { rounds } = this.#input;
    const verdict = judgeState(model.expected, counted, rounds);
    this.#note(`  ${verdict} up to round ${rounds}`);
    this.outcomes.push({ group: "totals", name: verdict });
    this.#model = { ...model, isInterrupted: false, expected: expectExact(counted, rounds) };
  }

  /** Runs a command, and returns its refusal, or null on success. */
  async #type(args: readonly string[]): Promise<Refusal | null> {
    this.#note(`storm-lab ${args.join(" ")}`);
    await using child = this.#start(args);
    const { code } = await child.exit(timeouts.job);
    if (code === 0) return null;
    const line = child.stderr.split("\n").find((each) => each.startsWith('{"error"'));
    assert.ok(line !== undefined, `exit code ${code} without an error: ${child.stdout}${child.stderr}`);
    const { error } = JSON.parse(line) as { error: Refusal };
    this.#note(`  ${error.code} ${error.message}`);
    return error;
  }

  async #listProcesses(): Promise<ListedProcess[]> {
    if (!this.#model.exists) return [];
    const rows = JSON.parse(await waitForOutput(this.#start(["ps"]), timeouts.command)) as ListedProcess[];
    return rows.filter(({ pid }) => pid !== null);
  }

  #start(args: readonly string[]) {
    return this.#site.start([...args, "--output", "json", "--cluster", this.#site.cluster]);
  }

  #note(text: string): void {
    const short = text.replaceAll(this.#site.folder, ".").replaceAll(`${repositoryRoot}/`, "");
    this.transcript.push(`${new Date(runtime.clock.nowMs()).toTimeString().slice(0, 8)} ${short}`);
  }
}

/** Returns the worker ids of the newest topology. A topology's id ends with its submit time. */
function listNewestWorkers(rows: readonly ListedProcess[]): string[] {
  const getTime = ({ topology }: ListedProcess) => Number(topology?.split("-").at(-1) ?? 0);
  const newest = Math.max(1, ...rows.map(getTime));
  return rows.filter((row) => getTime(row) === newest).map(({ id }) => id);
}

/**
 * Asserts that a refused command has started or stopped no process. Workers may disappear, because those of an earlier
 * topology may still be exiting.
 */
function assertSameProcesses(before: readonly ListedProcess[], after: readonly ListedProcess[]): void {
  const subtract = (rows: readonly ListedProcess[], others: readonly ListedProcess[]) =>
    rows.filter((row) => !others.some(({ id, pid }) => id === row.id && pid === row.pid));
  const changed = [...subtract(after, before), ...subtract(before, after).filter(({ role }) => role !== "worker")];
  assert.ok(changed.length === 0, `a refused command has started or ended ${changed.map(({ id }) => id).join(", ")}`);
}
