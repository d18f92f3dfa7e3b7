/** Checks on a real cluster that successive commands keep a total exact, or are rejected without changing anything. */

import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { after, before, describe, it } from "node:test";
import { exitCodes } from "../../src/platform/base/index.ts";
import { assertMessage, timeouts } from "../kit/index.ts";
import { type ClusterHome, createClusterHome } from "./cluster-processes.ts";
import { CountedText, name, save, savedCounts } from "./savepoints.ts";

/** `submit` says how to start over only if the topology continues. */
const continues = /\Wcounts?\W.* --replace --fresh/;

describe("a state and its source's position", { timeout: timeouts.test }, () => {
  let lab: ClusterHome;
  const toAddress = (file: string) => `sqlite:${lab.directory.join(file)}`;

  /** Replaces the running word count with a new one. The returned `submit` resolves with the command's stderr. */
  async function begin(file: string, kind: string, database: string) {
    const text = new CountedText(lab, file, 20);
    const submit = async (options: readonly string[], exitCode: number = exitCodes.done) => {
      await using child = lab.start(["submit", savedCounts, text.path, kind, database, ...options, "--replace"]);
      await child.assertExit(exitCode, timeouts.job);
      return child.stderr;
    };
    const assertCountsMore = async () => {
      await text.addRound();
      await text.assertCounted();
    };
    await text.addRound();
    await submit(["--fresh"]);
    await text.assertCounted();
    return { submit, assertCountsMore };
  }

  before(async () => {
    lab = await createClusterHome();
    await writeFile(
      lab.directory.join("cluster.yaml"),
      "zookeeper: { servers: 1 }\nsupervisors: { count: 1, slots: 4 }\ndrpc: { count: 0 }\n",
    );
    await lab.up("-f", "cluster.yaml");
  });
  after(() => lab[Symbol.asyncDispose]());

  for (const kind of ["bolt", "changelog"]) {
    it(`stay together after a move to another database, and after down and up (${kind})`, async (t) => {
      const { submit, assertCountsMore } = await begin(`moved-${kind}.txt`, kind, toAddress(`${kind}-first.db`));
      await save(lab, `${kind}.savepoint`);
      const moved = ["-c", `storm-lab.state.database=${toAddress(`${kind}-second.db`)}`];
      const empty = ["-c", `storm-lab.state.database=${toAddress(`${kind}-empty.db`)}`];
      assertMessage(t, await submit(empty), /^.*\Wcounts?\W.*first\.db.*empty\.db.*/m);
      await assertCountsMore();
      await submit(["--from", `${kind}.savepoint`, ...moved]);
      const said = await submit([]);
      assertMessage(t, said, /storm-lab\.state\.database.*second\.db/);
      assert.match(said, continues);
      await assertCountsMore();
      const back = ["-c", "storm-lab.state.database=null"];
      assert.match(await submit(back, exitCodes.refused), /SL-STATE-MISMATCH .*first\.db.*\n.*second\.db/);
      assertMessage(t, await lab.run(["rebalance", name, ...back], exitCodes.refused), /✗ SL-.*\n.*\brebalance\b/);
      await assertCountsMore();

      await lab.run(["down", "--yes"]);
      await lab.up("-f", "cluster.yaml");
      const refusal = await submit([], exitCodes.refused);
      assertMessage(t, refusal, /SL-STATE-MISMATCH (?!.*second\.db).*first\.db.*\n.*\n.*--from FILE/);
      await submit(/--fresh( --[\w-]+)*/.exec(refusal)?.[0].split(" ") ?? []);
      await assertCountsMore();
    });
  }

  for (const kind of ["bolt", "memory"]) {
    it(`stay together through planned operations if the state is in memory (${kind})`, async () => {
      const { submit, assertCountsMore } = await begin(`carried-${kind}.txt`, kind, "memory");
      assert.match(await submit(["--inactive"]), continues);
      await lab.run(["activate", name]);
      await assertCountsMore();
      await lab.run(["rebalance", name, "-n", "1"]);
      await assertCountsMore();
      await lab.run(["kill", name, "-w", "0"]);
      assert.match(await submit([]), continues);
      await assertCountsMore();
      await submit(["3"]);
      await assertCountsMore();
    });
  }

  it("are kept if the topology that replaces a state in memory does not start", async () => {
    const { submit, assertCountsMore } = await begin("failed.txt", "bolt", "memory");
    await submit(["--no-wait", "--conf", "saved-counts.fails=true"]);
    await lab.runUntilMatch(["get-errors", name], /a mistake in prepare/);
    assert.match(await submit([]), continues);
    await assertCountsMore();
  });

  it("are not shared with a second topology that has the same Trident stream", async (t) => {
    const { submit, assertCountsMore } = await begin("shared.txt", "changelog", toAddress("shared.db"));
    assertMessage(t, await submit(["--name", "second"], exitCodes.refused), /✗ SL-.*saved-counts\W.*\Wlines\W/);
    assert.match(await submit([]), continues);
    await assertCountsMore();
  });
});
