import assert from "node:assert/strict";
import { mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { labMessages } from "../../src/cli/index.ts";
import { eventually, findFreePort, startStormLab, textPattern, timeouts } from "../kit/index.ts";
import { builtInLabs } from "../kit/labs.ts";
import { saveSolution } from "../tui/student-edits.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";

const wordCount = builtInLabs.find(({ id }) => id === "word-count") ?? assert.fail("there is a lab word-count");

/** A student with a home folder of their own, on the cluster that the class shares. */
class Player {
  readonly name: string;
  readonly #home: string;
  readonly folder: string;

  constructor(shared: ClusterHome, name: string) {
    this.name = name;
    this.#home = shared.directory.join(name);
    this.folder = join(this.#home, "lab");
  }

  async setUp(shared: ClusterHome): Promise<void> {
    await mkdir(this.#home);
    await symlink(join(shared.home, "clusters"), join(this.#home, "clusters"));
  }

  /** Returns the exit code and the output. */
  async run(
    args: readonly string[],
    cwd = this.#home,
  ): Promise<{ readonly code: number | null; readonly output: string }> {
    const env = {
      STORM_LAB_HOME: this.#home,
      HOME: this.#home,
      NO_COLOR: "1",
      STORM_LAB_PIN: "246810",
    };
    await using command = startStormLab(args, { cwd, env });
    const { code } = await command.exit(timeouts.cluster);
    return { code, output: command.stdout + command.stderr };
  }

  async runOk(...args: string[]): Promise<string> {
    const { code, output } = await this.run(args);
    assert.equal(code, 0, `${args.join(" ")}\n${output}`);
    return output;
  }

  /** Lab commands wait only briefly for the teacher's server, so a message may arrive with a later command. */
  async waitForNote(pattern: RegExp): Promise<void> {
    const isShown = async () => pattern.test(await this.runOk("lab", "show")) || undefined;
    await eventually(isShown, timeouts.cluster, `${this.name} to hear ${pattern}`);
  }
}

/**
 * Takes all students through one step. Only the first student changes the shared cluster, but each one runs the check.
 */
async function playStep(players: readonly Player[], step: (typeof wordCount.steps)[number]): Promise<void> {
  if (step.choices !== undefined) {
    for (const player of players) await player.runOk("lab", "predict", step.choices[0] ?? "");
    for (const player of players) await player.runOk("lab", "next");
    return;
  }
  const [first] = players as [Player, ...Player[]];
  assert.equal((await first.run(["lab", "next"])).code, 8);
  for (const { folder } of players) await saveSolution(folder, wordCount.id, step);
  for (const action of step.test?.solution ?? []) if (Array.isArray(action)) await first.run(action, first.folder);
  await Promise.all(
    players.map((player) => {
      const tryNextStep = async () => ((await player.run(["lab", "next"])).code === 0 ? true : undefined);
      return eventually(tryNextStep, timeouts.cluster, `step ${step.id} to be met for ${player.name}`);
    }),
  );
}

describe("a class that works through a lab", () => {
  it("shows two students finishing the word count on the board, and injects faults only on opt-in", async () => {
    await using lab = await createClusterHome();
    await lab.up("--zookeeper", "1");
    await using serve = lab.start([
      "class",
      "serve",
      "--address",
      "127.0.0.1",
      "--port",
      String(await findFreePort()),
      "-o",
      "json",
    ]);
    const [, joinCode = ""] = await serve.waitForLine(/"class-open","joinCode":"([^"]+)"/, timeouts.command);
    const players = ["anna", "ben"].map((name) => new Player(lab, name));
    for (const player of players) {
      await player.setUp(lab);
      await player.runOk(
        "class",
        "join",
        joinCode,
        "--yes",
        "--number",
        player.name,
        "--name",
        player.name,
        ...(player.name === "anna" ? ["--faults", "yes"] : []),
      );
      await player.runOk("lab", "start", "word-count", "--manual", "--folder", player.folder);
    }
    for (const step of wordCount.steps) await playStep(players, step);
    await lab.run(["class", "broadcast", "Well", "done"]);
    // A student who has received the teacher's message has also sent all progress.
    for (const player of players) await player.waitForNote(textPattern(labMessages.teacherNow, { text: "Well done" }));
    const board = JSON.parse(await lab.run(["class", "board", "--lab", "word-count", "-o", "json"])) as {
      readonly finished: number;
      readonly students: readonly { readonly name: string; readonly cells: readonly string[] }[];
    };
    assert.equal(board.finished, players.length);
    for (const { name, cells } of board.students) assert.deepEqual(new Set(cells), new Set(["done"]), name);

    const listWorkerPids = async () =>
      (await lab.listProcesses()).filter(({ role }) => role === "worker").map(({ pid }) => pid);
    const before = await listWorkerPids();
    assert.ok(before.length > 0);
    await lab.run(["class", "broadcast", "Watch", "the", "workers", "--fault", "kill-worker"]);
    await players[1]?.waitForNote(textPattern(labMessages.teacherNow, { text: "Watch the workers" }));
    assert.deepEqual(await listWorkerPids(), before, "who did not agree keeps the cluster as it is");
    await players[0]?.waitForNote(textPattern(labMessages.faultBrought, { command: /\S*storm-lab fault kill worker/ }));
    assert.notDeepEqual(await listWorkerPids(), before);
    assert.doesNotMatch((await players[0]?.runOk("lab", "show")) ?? "", textPattern(labMessages.teacherNow));

    await lab.run(["stop"]);
    await lab.run(["class", "broadcast", "--fault", "kill-worker"]);
    await players[0]?.waitForNote(/storm-lab fault kill worker\W.*SL-CLUSTER-TARGET .*\bworker\b/);
  });
});
