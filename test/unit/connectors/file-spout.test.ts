/** Tests a topology that reads files, on virtual time. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { FileSpout, type LocalTopology, TopologyBuilder, type TopologyReport } from "../../../src/index.ts";
import { basename, dirname } from "../../../src/platform/base/paths.ts";
import { pause } from "../../../src/runtime/index.ts";
import { bolt } from "../../kit/scripted-components.ts";
import { VirtualCluster } from "../../kit/virtual-cluster.ts";

/** A topology that reads the files in /logs, and records the lines. */
class Reading {
  readonly cluster = new VirtualCluster();
  readonly lines: string[] = [];
  /** The number of times that a line fails before it is acked. */
  readonly failures = new Map<string, number>();
  #running: LocalTopology | null = null;

  async write(name: string, text: string): Promise<void> {
    const { fs } = this.cluster.runtime;
    const append = async (): Promise<void> => {
      await fs.makeDirectory(dirname(`/logs/${name}`));
      const file = await fs.open(`/logs/${name}`, "append");
      await file.write(Buffer.from(text), 0);
      await file.close();
    };
    await this.cluster.finish(append(), "a write");
  }

  async rename(from: string, to: string): Promise<void> {
    await this.cluster.finish(this.cluster.runtime.fs.rename(`/logs/${from}`, `/logs/${to}`), "a new name");
  }

  async begin(pattern: string, tasks = 1, conf = {}): Promise<void> {
    const builder = new TopologyBuilder();
    builder.setSpout("lines", new FileSpout(pattern), tasks);
    const note = bolt({
      execute: (tuple, out) => {
        const line = tuple.getStringByField("line");
        const left = this.failures.get(line) ?? 0;
        this.failures.set(line, left - 1);
        if (left > 0) out.fail(tuple);
        else {
          this.lines.push(line);
          out.ack(tuple);
        }
      },
    });
    builder.setBolt("note", note).globalGrouping("lines");
    this.#running = await this.cluster.submit(builder.createTopology(), conf);
  }

  /** Waits until everything was read. */
  async end(): Promise<TopologyReport> {
    const running = this.#running as LocalTopology;
    const report = await this.cluster.finish(running.waitForCompletion(), "all is read");
    await this.cluster.finish(running.kill(), "the end");
    return report;
  }

  waitForLines(count: number): Promise<void> {
    return this.cluster.runUntil(() => this.lines.length >= count, `${count} lines`);
  }

  wait(delayMs: number): Promise<void> {
    return this.cluster.finish(pause(this.cluster.runtime.timers, delayMs), "a while");
  }
}

describe("FileSpout", () => {
  it("replays a failing line with backoff, and completes only when it is acked", async () => {
    const reading = new Reading();
    await reading.write("a.log", "bad\ngood\n");
    reading.failures.set("bad", 14);
    await reading.begin("/logs");
    await reading.wait(5000);
    assert.deepEqual(reading.lines, ["good"]);
    await reading.end();
    assert.deepEqual(reading.lines, ["good", "bad"]);
  });

  it("completes a local run when every file is read, including a last line without a newline", async () => {
    const reading = new Reading();
    await reading.write("a.txt", "one\ntwo\n\n");
    await reading.write("b.txt", "three\r\nfour");
    await reading.begin("/logs");
    const { acked } = (await reading.end()).components.lines ?? {};
    assert.deepEqual(reading.lines, ["one", "two", "", "three", "four"]);
    assert.equal(acked, 5);
  });

  async function writeTree(): Promise<Reading> {
    const reading = new Reading();
    for (const name of ["a.log", "b.txt", "may/c.log", "may/1/d.log", ".git/e.log", "node_modules/f.log"])
      await reading.write(name, `${basename(name)[0]}\n`);
    return reading;
  }

  for (const [pattern, expected] of Object.entries({
    "/logs": "ab",
    "/logs/*": "ab",
    "/logs/**": "abcd",
    "/logs/**/*.log": "acd",
  }))
    it(`reads the files of ${pattern}`, async () => {
      const reading = await writeTree();
      await reading.begin(pattern);
      await reading.end();
      assert.equal(reading.lines.toSorted().join(""), expected);
      assert.deepEqual(reading.cluster.errors, []);
    });

  for (const [pattern, advice] of Object.entries({
    "/logs": "/logs/**",
    "/logs/*": "/logs/**",
    "/logs/*.log": "/logs/**/*.log",
    "/logs/*.csv": undefined,
  }))
    it(`suggests ${advice ?? "no other pattern"} if ${pattern} finds nothing and a subfolder has a log`, async () => {
      const reading = new Reading();
      await reading.write("may/1/a.log", "a\n");
      await reading.begin(pattern);
      await reading.end();
      const reports = reading.cluster.errors.map(({ code, hint }) => [
        code,
        JSON.stringify(hint).match(/\/logs[^"\\]*/)?.[0],
      ]);
      assert.deepEqual(reports, [["SL-FILES-NONE", advice]]);
    });

  it("follows a file across a rotation, and reads the new file too", async () => {
    const reading = new Reading();
    await reading.write("app.log", "1\n");
    await reading.begin("/logs/app.log");
    await reading.waitForLines(1);
    await reading.write("app.log", "2\n3");
    await reading.wait(1000);
    assert.deepEqual(reading.lines, ["1", "2"], "the third may go on");
    await reading.rename("app.log", "app.log.1");
    await reading.write("app.log", "5\n");
    await reading.write("app.log.1", "3\n4\n");
    await reading.waitForLines(5);
    assert.deepEqual(reading.lines.toSorted(), ["1", "2", "33", "4", "5"]);
    await reading.end();
  });

  it("restarts at offset 0 when a file is truncated or overwritten", async () => {
    const reading = new Reading();
    await reading.write("app.log", "a long first line\n");
    await reading.begin("/logs/*.log");
    await reading.waitForLines(1);
    await reading.cluster.finish(reading.cluster.runtime.fs.writeFile("/logs/app.log", Buffer.from("b\n")), "a cut");
    await reading.waitForLines(2);
    const same = "c long other line\nd\n";
    await reading.cluster.finish(reading.cluster.runtime.fs.writeFile("/logs/app.log", Buffer.from(same)), "a cut");
    await reading.waitForLines(4);
    assert.deepEqual(reading.lines, ["a long first line", "b", "c long other line", "d"]);
    await reading.end();
  });

  it("replays failed lines even after their file is deleted", async () => {
    const reading = new Reading();
    const lines = Array.from({ length: 500 }, (_, index) => `line ${index}`);
    for (const line of lines.filter((_, index) => index % 7 === 0)) reading.failures.set(line, 3);
    await reading.write("a.txt", `${lines.join("\n")}\n`);
    await reading.begin("/logs");
    await reading.waitForLines(1);
    await reading.cluster.finish(reading.cluster.runtime.fs.remove("/logs/a.txt"), "its removal");
    await reading.end();
    assert.deepEqual(reading.lines.toSorted(), lines.toSorted());
  });

  it("divides the files among its tasks", async () => {
    const reading = new Reading();
    for (let file = 0; file < 20; file++) await reading.write(`${file}.txt`, `${file}\n`.repeat(10));
    await reading.begin("/logs", 3);
    await reading.end();
    assert.equal(reading.lines.length, 200);
    assert.equal(new Set(reading.lines).size, 20);
  });

  it("reports SL-FILES-NONE while no file matches, and reads a file that appears later", async () => {
    const reading = new Reading();
    await reading.begin("/logs/*.txt", 2, { "topology.sleep.spout.wait.strategy.time.ms": 100 });
    await reading.wait(1000);
    assert.deepEqual(
      reading.cluster.errors.map(({ code }) => code),
      ["SL-FILES-NONE"],
    );
    for (let minute = 0; minute < 6; minute++) await reading.wait(59_000);
    assert.equal(reading.cluster.errors.length, 2, "it is reported again before status forgets it");
    await reading.write("a.txt", "late\n");
    await reading.waitForLines(1);
    await reading.end();
  });
});
