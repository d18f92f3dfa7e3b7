import assert from "node:assert/strict";
import { mkdir, symlink } from "node:fs/promises";
import { join } from "node:path";
import { describe, it } from "node:test";
import { type Act, labFiles, layFiles } from "../../labs/engine/index.ts";
import { labTable } from "../../labs/lab-table.ts";
import { realRuntime } from "../../src/base/index.ts";
import { eventually, freePort, repositoryRoot, startStormLab, timeouts } from "../kit/index.ts";
import { type ClusterHome, clusterHome } from "./cluster-processes.ts";

const wordCount = labTable.find(({ id }) => id === "word-count") ?? assert.fail("there is a lab word-count");
const runtime = realRuntime({ name: "class-plays", self: { command: [] }, sink: () => {} });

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

  async sitDown(shared: ClusterHome): Promise<void> {
    await mkdir(this.#home);
    await symlink(join(shared.home, "clusters"), join(this.#home, "clusters"));
  }

  /** Returns the exit code and the output. */
  async type(
    words: readonly string[],
    cwd = this.#home,
  ): Promise<{ readonly code: number | null; readonly said: string }> {
    const env = { STORM_LAB_HOME: this.#home, STORM_LAB_LANG: "en", HOME: this.#home, NO_COLOR: "1" };
    await using command = startStormLab(words, { cwd, env });
    const { code } = await command.exit(timeouts.cluster);
    return { code, said: command.stdout + command.stderr };
  }

  async done(...words: string[]): Promise<string> {
    const { code, said } = await this.type(words);
    assert.equal(code, 0, `${words.join(" ")}\n${said}`);
    return said;
  }

  /** A command of a lab does not wait long for the teacher. So a message may come only with a later one. */
  async hears(pattern: RegExp): Promise<void> {
    const isShown = async () => pattern.test(await this.done("lab", "show")) || undefined;
    await eventually(isShown, timeouts.cluster, `${this.name} to hear ${pattern}`);
  }

  /** Does what the lab's author says that a student does, like `lab verify`. */
  async act(act: Act): Promise<void> {
    if (typeof act === "string")
      await layFiles(runtime, await labFiles(runtime, join(repositoryRoot, "labs"), wordCount, act), this.folder);
    else await this.type(wordsOf(act), this.folder);
  }
}

/** Returns a command's arguments; the lab's other acts only write files. */
function wordsOf(act: Act): readonly string[] {
  return Array.isArray(act) ? (act as readonly string[]) : [];
}

/** The first student acts on the cluster, and everybody's own check examines it. */
async function playStep(players: readonly Player[], step: (typeof wordCount.steps)[number]): Promise<void> {
  if (step.choices !== undefined) {
    for (const player of players) await player.done("lab", "predict", step.choices[0] ?? "");
    for (const player of players) await player.done("lab", "next");
    return;
  }
  const [first, ...others] = players as [Player, ...Player[]];
  const { code } = await first.type(["lab", "next"]);
  if (code !== 0) {
    assert.equal(code, 8);
    const { starter = [], solution = [] } = step.proof ?? {};
    const killsItself = solution[0] !== undefined && wordsOf(solution[0])[0] === "kill";
    for (const act of killsItself ? solution : [...starter, ...solution]) await first.act(act);
    const goesOn = async () => ((await first.type(["lab", "next"])).code === 0 ? true : undefined);
    await eventually(goesOn, timeouts.cluster, `step ${step.id} to be met`);
  }
  await Promise.all(
    others.map((player) => {
      const goesOn = async () => ((await player.type(["lab", "next"])).code === 0 ? true : undefined);
      return eventually(goesOn, timeouts.cluster, `step ${step.id} to be met for ${player.name}`);
    }),
  );
}

describe("a class that works through a lab", () => {
  it("shows three students finishing the word count on the board, and injects faults only on opt-in", async () => {
    await using lab = await clusterHome();
    await lab.up();
    await using serve = lab.start([
      "class",
      "serve",
      "--address",
      "127.0.0.1",
      "--port",
      String(await freePort()),
      "-o",
      "json",
    ]);
    const [, word = ""] = await serve.line(/"class-open","word":"([^"]+)"/, timeouts.command);
    const players = ["anna", "ben", "cleo"].map((name) => new Player(lab, name));
    for (const player of players) {
      await player.sitDown(lab);
      await player.done("class", "join", word, "--name", player.name, ...(player.name === "anna" ? ["--faults"] : []));
      await player.done("lab", "start", "2", "--manual", "--folder", player.folder);
    }
    for (const step of wordCount.steps) await playStep(players, step);
    await lab.run(["class", "broadcast", "Well", "done"]);
    // Who hears the teacher has also told the teacher everything.
    for (const player of players) await player.hears(/Your teacher: Well done/);
    const board = JSON.parse(await lab.run(["class", "board", "--lab", "2", "-o", "json"])) as {
      readonly finished: number;
      readonly students: readonly { readonly name: string; readonly cells: readonly string[] }[];
    };
    assert.equal(board.finished, players.length);
    for (const { name, cells } of board.students) assert.deepEqual(new Set(cells), new Set(["done"]), name);

    const workers = async () => (await lab.processes()).filter(({ role }) => role === "worker").map(({ pid }) => pid);
    const before = await workers();
    assert.ok(before.length > 0);
    await lab.run(["class", "broadcast", "Watch", "the", "workers", "--fault", "kill-worker"]);
    await players[1]?.hears(/Your teacher: Watch the workers/);
    assert.deepEqual(await workers(), before, "who did not agree keeps the cluster as it is");
    await players[0]?.hears(/storm-lab fault kill worker was just run/);
    assert.notDeepEqual(await workers(), before);
    assert.doesNotMatch((await players[0]?.done("lab", "show")) ?? "", /Your teacher/);

    await lab.run(["stop"]);
    await lab.run(["class", "broadcast", "--fault", "kill-worker"]);
    await players[0]?.hears(/could not run on your cluster: SL-CLUSTER-TARGET .* worker/);
  });
});
