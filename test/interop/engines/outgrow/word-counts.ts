/**
 * Three word counts on SSH hosts, with their input and their true totals: a stateful bolt, Trident, and one in Java.
 */
import assert from "node:assert/strict";
import { appendFileSync, chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { savedCounts } from "../../../e2e/savepoints.ts";
import { runtime } from "../../../e2e/zookeeper-process.ts";
import { hostsHome } from "../../../hosts/control-machine.ts";
import { statefulTopology } from "../../../hosts/second-day/counted-file.ts";
import type { SshHosts } from "../../../hosts/ssh-hosts.ts";
import { eventually, timeouts } from "../../../kit/index.ts";
import { Acked } from "../../../kit/recorded-word-count/acked.ts";

/** A migration takes the topologies in the order of their names. */
export const names = { stateful: "bolt", java: "recorded-word-count", trident: "trident" } as const;

const tridentFile = `${hostsHome}/trident.db`;
const linesPerSecond = 4;

type Totals = ReadonlyMap<string, number>;

export class WordCounts {
  /** The Java topology's records. */
  readonly records: string;
  /** The Redis that stores Trident's state, or null if the state is in SQLite. */
  redis: string | null = null;
  readonly #lab: SshHosts;
  readonly #input: string;
  readonly #totals: string;
  readonly #acked: Acked;
  readonly #truth = new Map<string, number>();
  /** The current period. It prefixes each word, so that a duplicate in one period cannot hide a loss in another. */
  #period = "";
  /** The lines of these periods may have been replayed. */
  readonly #replayed = new Set<string>();
  /** The Java topology's sentences below this index may have been replayed. */
  #exactFrom = 0;
  #lines = 0;

  constructor(lab: SshHosts) {
    this.#lab = lab;
    this.#input = join(lab.shared, "input.txt");
    this.#totals = join(lab.shared, "totals");
    this.records = join(lab.shared, "records");
    this.#acked = new Acked(this.records);
    appendFileSync(this.#input, "");
    for (const folder of [this.#totals, this.records]) {
      mkdirSync(folder);
      // The users of the hosts write into these folders.
      chmodSync(folder, 0o777);
    }
  }

  /**
   * Returns the arguments of each `submit`. Each topology with a SQLite file is pinned to its own host, so that it need
   * not restart to move to its file.
   */
  listSubmits(jar: string): string[][] {
    const submit = ["submit", "-c", "topology.message.timeout.secs=30"];
    const submitOn = (index: number, name: string) => {
      return [...submit, "-c", `storm-lab.topology.host=${this.#lab.hosts[index]?.address}`, "--name", name];
    };
    const oneWorker = ["-c", "topology.workers=1"];
    const text = ["--folder", this.records, "--sentences", "1000000", "--rate", `${linesPerSecond}`];
    return [
      [...submitOn(1, names.stateful), statefulTopology, this.#input, this.#totals],
      [...submitOn(2, names.trident), ...oneWorker, savedCounts, this.#input, "rows", `sqlite:${tridentFile}`, "1"],
      [...submit, ...oneWorker, jar, "RecordedWordCount", ...text],
    ];
  }

  /**
   * Lets the text grow while `work` runs.
   * Then waits until all is counted, and checks that no word is counted too often.
   */
  async countDuring(period: string, work: () => Promise<unknown>): Promise<void> {
    this.#period = period;
    const timer = runtime.timers.every(1000 / linesPerSecond, () => this.#appendLine());
    await work().finally(() => timer.cancel());
    await this.#assertCounted();
  }

  /**
   * Like `countDuring`, but `work` kills workers. Duplicates are therefore allowed in this period and in the previous
   * one, whose lines may be replayed too.
   */
  async countDuringFault(period: string, work: () => Promise<unknown>): Promise<void> {
    this.#replayed.add(this.#period).add(period);
    this.#exactFrom = Number.POSITIVE_INFINITY;
    await this.countDuring(period, work);
    this.#exactFrom = Math.max(...this.#acked.sentences);
  }

  /** Describes how much was counted. */
  describe(): string {
    const words = [...this.#truth.values()].reduce((sum, count) => sum + count, 0);
    const surplus = [...this.#readStateful().values()].reduce((sum, count) => sum + count, 0) - words;
    return `${words} words, each once in Trident; the stateful bolt has ${surplus} more`;
  }

  #appendLine(): void {
    const line = this.#lines++;
    const words = [`line${line}`, `ten${Math.floor(line / 10)}`, "all"].map((word) => `${this.#period}-${word}`);
    for (const word of words) this.#truth.set(word, (this.#truth.get(word) ?? 0) + 1);
    appendFileSync(this.#input, `${words.join(" ")}\n`);
  }

  async #assertCounted(): Promise<void> {
    // The next totals come from a checkpoint after this moment.
    for (const path of this.#totalsFiles) rmSync(path, { force: true });
    this.#appendLine();
    await this.#acked.poll();
    const sentences = Math.max(0, ...this.#acked.sentences) + 2 * linesPerSecond;
    let missing = {};
    const isCounted = async () => {
      const stateful = this.#readStateful();
      const trident = await this.#readTrident();
      const mustBeExact = (word: string) => !this.#replayed.has(word.split("-", 1)[0] ?? "");
      assert.deepEqual(listHigher(trident, this.#truth), [], "words that Trident has counted too often");
      assert.deepEqual(listHigher(stateful, this.#truth).filter(mustBeExact), [], "words that the bolt has too often");
      await this.#acked.poll();
      const lacks = {
        stateful: listHigher(this.#truth, stateful).length,
        trident: listHigher(this.#truth, trident).length,
        java: [...Array(sentences).keys()].filter((index) => !this.#acked.sentences.has(index)).length,
      };
      missing = lacks;
      return Object.values(lacks).every((count) => count === 0) || undefined;
    };
    await eventually(isCounted, timeouts.largeCluster, "all words to be counted").catch((error: Error) => {
      throw new Error(`${error.message}\nmissing: ${JSON.stringify(missing)}`);
    });
    const twice = this.#listJavaRepeats().filter((index) => index >= this.#exactFrom);
    assert.deepEqual(twice, [], "sentences that Java has counted twice");
  }

  get #totalsFiles(): string[] {
    return [0, 1].map((task) => join(this.#totals, `totals-${task}`));
  }

  #readStateful(): Totals {
    const read = (path: string): [string, number][] => (existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : []);
    return new Map(this.#totalsFiles.flatMap(read));
  }

  async #readTrident(): Promise<Totals> {
    const file = this.#lab.hosts.map(({ disk }) => join(disk, tridentFile)).find((path) => existsSync(path));
    if (file === undefined) return new Map();
    const database = await runtime.databases.open(this.redis ?? `sqlite:${file}`);
    const rows = await database.scan("counts:").finally(() => database.close());
    return new Map([...rows].map(([key, value]) => [JSON.parse(key.slice(key.indexOf("[")))[0], Number(value)]));
  }

  /** Returns the indexes of the sentences that have a word which was counted twice. */
  #listJavaRepeats(): number[] {
    const files = readdirSync(this.records).filter((name) => name.startsWith("counts-"));
    const lines = files.flatMap((name) => readFileSync(join(this.records, name), "utf8").split("\n").slice(0, -1));
    const places = lines.map((line) => line.split(" ")).map(([index, , position]) => ({ index, position }));
    const groups = Map.groupBy(places, ({ index, position }) => `${index} ${position}`);
    return [...groups.values()].flatMap((group) => (group.length > 1 ? [Number(group[0]?.index)] : []));
  }
}

/** Returns the words whose total is higher in `totals` than in `others`. */
function listHigher(totals: Totals, others: Totals): string[] {
  return [...totals].flatMap(([word, count]) => (count > (others.get(word) ?? 0) ? [word] : []));
}
