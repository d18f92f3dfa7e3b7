/**
 * The oracle: starts Apache Storm's LocalCluster in a JVM, and runs topology descriptions on it to get the expected
 * results. storm/Oracle.java is the Java side.
 */
import { type ChildProcessWithoutNullStreams, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { globSync } from "node:fs";
import { delimiter, join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { fetchStormJars } from "../../scripts/interop/apache-storm-jars.ts";
import { createTemporaryDirectory, type TemporaryDirectory, timeouts, withDeadline } from "../kit/index.ts";
import type { AnySuite, Outcome } from "./suite.ts";

/** How many topologies run at once. Most of a run is waiting for Storm's supervisor. */
export const concurrentRuns = 12;

/** The maximum number of characters of the JVM's stderr to include in an error message. */
const logLengthMax = 8000;

/** `failure`: the run has no outcome, for instance because it did not end in time. */
type Response = { readonly id: number } & (Outcome<unknown> | { readonly failure: string });

/** Runs descriptions on Apache Storm: in Java, or in TypeScript through the bridge. */
export type StormSide = Pick<Oracle, "run">;

export class Oracle implements AsyncDisposable {
  readonly #java: ChildProcessWithoutNullStreams;
  readonly #folder: TemporaryDirectory;
  readonly #closed: Promise<unknown>;
  readonly #pending = new Map<number, (response: Response) => void>();
  #lastId = 0;
  #log = "";

  /**
   * Compiles the Java sources of this folder, and starts Storm. Needs a JDK and Maven. `runs` is the maximum number of
   * concurrent topologies.
   */
  static async start(runs = concurrentRuns): Promise<Oracle> {
    const jars = join(await fetchStormJars(), "*");
    const folder = await createTemporaryDirectory();
    // The programs in storm-1 need Java 8, and their own test compiles them.
    const sources = globSync(join(import.meta.dirname, "!(storm-1)", "*.java"));
    const args = ["-encoding", "UTF-8", "-proc:none", "-cp", jars, "-d", folder.path, ...sources];
    try {
      await promisify(execFile)("javac", args, { timeout: timeouts.job });
    } catch (error) {
      await folder[Symbol.asyncDispose]();
      throw error;
    }
    return new Oracle(folder, [jars, folder.path].join(delimiter), runs);
  }

  private constructor(folder: TemporaryDirectory, classPath: string, runs: number) {
    const options = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx3g", `-Djava.io.tmpdir=${folder.path}`];
    const args = [...options, "-cp", classPath, "Oracle", String(runs), String(timeouts.cluster)];
    this.#folder = folder;
    this.#java = spawn("java", args, { cwd: folder.path });
    this.#java.stdin.on("error", () => {});
    this.#java.stderr.setEncoding("utf8").on("data", (text: string) => {
      this.#log = (this.#log + text).slice(-logLengthMax);
    });
    createInterface({ input: this.#java.stdout }).on("line", (line) => {
      const response = JSON.parse(line) as Response;
      this.#pending.get(response.id)?.(response);
    });
    this.#closed = once(this.#java, "close");
  }

  /** Returns Storm's outcome. Rejects if the run times out or the JVM exits. Calls beyond `runs` are queued. */
  async run(suite: Pick<AnySuite, "javaClass">, description: unknown): Promise<Outcome<unknown>> {
    const id = ++this.#lastId;
    const answered = new Promise<Response>((resolve) => this.#pending.set(id, resolve));
    const ended = this.#closed.then((): Response => ({ id, failure: "Java has ended" }));
    this.#java.stdin.write(`${JSON.stringify({ id, javaClass: suite.javaClass, description })}\n`);
    const response = await withDeadline(Promise.race([answered, ended]), timeouts.test, "Storm's answer");
    this.#pending.delete(id);
    if ("failure" in response) throw new Error(`${response.failure}\n${JSON.stringify(description)}\n${this.#log}`);
    return "error" in response ? { error: response.error } : { result: response.result };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#java.kill("SIGKILL");
    await this.#closed;
    await this.#folder[Symbol.asyncDispose]();
  }
}
