/**
 * A stateful word count in TypeScript and a word count in Java run on three machines, through outages in a
 * seeded order. Each round has every kind of outage once. STORM_LAB_SEEDS sets the rounds, and
 * STORM_LAB_PAUSE_SECONDS the length of a pause.
 */
import assert from "node:assert/strict";
import { chmod, mkdir } from "node:fs/promises";
import { join } from "node:path";
import { after, before, describe, it } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { SeededRandom } from "../../src/runtime/index.ts";
import { isSettled, type ReportedStatus, readStatus } from "../e2e/cluster-reports.ts";
import { quickJava } from "../interop/engines/engine.ts";
import { buildRecordedWordCountJar } from "../interop/word-count-jar.ts";
import { createTemporaryDirectory, eventually, timeouts } from "../kit/index.ts";
import { readAccount } from "../kit/recorded-word-count/account.ts";
import { Acked } from "../kit/recorded-word-count/acked.ts";
import { generateSeeds } from "../kit/seeds.ts";
import { startNamedHosts } from "./control-machine.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { CountedFile, statefulTopology } from "./second-day/counted-file.ts";
import { clock, Outages, outageNames, smallDisks } from "./second-day/outages.ts";

/** A replayed tuple can take two of Storm's message timeouts. After that, `status` must show a stalled topology. */
const falseGreenMsMax = 60_000;
const javaPerSecond = 10;
const linesInBatch = 100;
const pauseMs = Number(process.env.STORM_LAB_PAUSE_SECONDS ?? 15) * 1000;

describe("two word counts on three hosts with outages", { skip: hostsSkipped }, () => {
  let lab: Outages;
  let file: CountedFile;
  let records: string;
  let acked: Acked;

  before(async () => {
    lab = new Outages(await startNamedHosts(smallDisks, `pace: classroom\n${quickJava}`), pauseMs);
    await lab.run("up", "--yes");
    const input = join(lab.shared, "input.txt");
    const totals = join(lab.shared, "totals");
    file = new CountedFile(input, totals);
    file.append(linesInBatch);
    await lab.run("submit", statefulTopology, input, totals);
    records = join(lab.shared, "records");
    await mkdir(records);
    await chmod(records, 0o777);
    acked = new Acked(records);
    await using folder = await createTemporaryDirectory();
    const options = ["--folder", records, "--sentences", "1000000", "--rate", `${javaPerSecond}`];
    await lab.run("submit", await buildRecordedWordCountJar(folder.path), "RecordedWordCount", ...options);
    await waitUntilCounted();
  });
  after(() => lab?.[Symbol.asyncDispose]());

  /**
   * Waits until every total has reached its expected value, the Java topology acks again, and all workers run.
   * Meanwhile, `status` must not report a healthy cluster while no tuples flow.
   */
  async function waitUntilCounted(): Promise<void> {
    await acked.poll();
    const target = acked.sentences.size + 2 * javaPerSecond;
    file.forgetTotals();
    file.append(linesInBatch);
    let greenSinceMs: number | null = null;
    let status: ReportedStatus | undefined;
    const isCounted = async () => {
      status = await readStatus((...args) => lab.run(...args));
      await acked.poll();
      const flows = file.compare().missing === 0 && acked.sentences.size >= target;
      greenSinceMs = !isSettled(status) ? null : (greenSinceMs ?? clock.monotonicMs());
      const greenMs = clock.monotonicMs() - (greenSinceMs ?? clock.monotonicMs());
      assert.ok(flows || greenMs < falseGreenMsMax, `status is green, but no tuple flows:\n${JSON.stringify(status)}`);
      const lacksWorkers =
        status.problems.some(({ code }) => /WORKER-SILENT|SLOTS/.test(code)) ||
        status.topologies.some(({ workers, schedulingDetail }) => workers === 0 || schedulingDetail.lacksSlots);
      return (flows && !lacksWorkers) || undefined;
    };
    await eventually(isCounted, timeouts.largeCluster, "both word counts to catch up").catch((error: Error) => {
      throw new Error(`${error.message}: ${JSON.stringify(file.compare())}\n${JSON.stringify(status)}`);
    });
  }

  for (const seed of generateSeeds({ smoke: 1 })) {
    const random = new SeededRandom(seed);
    const left = [...outageNames];
    while (left.length > 0) {
      const name = must(left.splice(random.below(left.length), 1)[0], "an outage");
      const index = random.below(3);
      it(`lose nothing through ${name} (seed ${seed}, machine ${index + 1})`, async (context) => {
        const startMs = clock.monotonicMs();
        file.append(linesInBatch);
        const check = await lab.cause(name, index);
        await waitUntilCounted();
        await check();
        const seconds = Math.round((clock.monotonicMs() - startMs) / 1000);
        context.diagnostic(`${name}: ${seconds} s; ${file.compare().surplus} words are counted twice by now`);
      });
    }
  }

  it("have acked every sentence that the Java topology emitted, each after its words were counted", async (context) => {
    await acked.poll();
    const highest = Math.max(...acked.sentences);
    const isGapless = async () => {
      await acked.poll();
      return [...Array(highest).keys()].every((index) => acked.sentences.has(index)) || undefined;
    };
    await eventually(isGapless, timeouts.cluster, "all earlier sentences to be acked");
    await lab.run("kill", "recorded-word-count", "-w", "5");
    await eventually(
      async () => !(await lab.run("ps")).includes("recorded") || undefined,
      timeouts.cluster,
      "no Java worker",
    );
    const { sentences, replays } = await readAccount(records);
    context.diagnostic(`Java: ${sentences} sentences acked, ${replays} replays`);
  });
});
