/** Services have fixed ports, so each test runs its commands in a network namespace of its own. That needs root. */
import { mkdir, symlink } from "node:fs/promises";
import { fetchKafka } from "../../../scripts/interop/apache-kafka-jars.ts";
import { resolveKafka } from "../../../src/tools/index.ts";
import { ClusterHome } from "../../e2e/cluster-processes.ts";
import {
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  type RunningProcess,
  startProcess,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";

/** `start`, `run` and the methods that call them work in the namespace. It has only loopback, so nothing can be downloaded there. */
export class ServicesHome extends ClusterHome {
  readonly #holder: RunningProcess;

  constructor(directory: TemporaryDirectory, holder: RunningProcess) {
    super(directory);
    this.#holder = holder;
  }

  override start(args: readonly string[], input?: string): RunningProcess {
    return this.startProgram([...getStormLabCommand(), ...args], input);
  }

  /** Starts any program in the namespace. */
  startProgram(argv: readonly string[], input?: string): RunningProcess {
    const options = { cwd: this.directory.path, env: this.env, ...(input === undefined ? {} : { input }) };
    return startProcess("nsenter", ["--net", "--target", `${this.#holder.pid}`, ...argv], options);
  }

  /** Returns the output of a program that must succeed. */
  runProgram(argv: readonly string[], input?: string): Promise<string> {
    return waitForOutput(this.startProgram(argv, input), timeouts.command);
  }

  /** Returns the sorted addresses at which something listens. */
  async listListeners(): Promise<string[]> {
    const lines = (await this.runProgram(["ss", "-Hltn"])).split("\n").filter((line) => line !== "");
    return lines.map((line) => (line.split(/\s+/)[3] ?? "").replace(/^\[::ffff:(.*)\]/, "$1")).sort();
  }

  async waitUntilNothingListens(): Promise<void> {
    await eventually(
      async () => (await this.listListeners()).length === 0 || undefined,
      timeouts.command,
      "free ports",
    );
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await using _holder = this.#holder;
    await super[Symbol.asyncDispose]();
  }
}

/** Kafka is installed in the home. */
export async function createServicesHome(): Promise<ServicesHome> {
  const kafka = await fetchKafka();
  const script = "ip link set lo up && echo ready && exec tail -f /dev/null";
  const holder = startProcess("setpriv", ["--pdeathsig", "KILL", "unshare", "--net", "sh", "-c", script]);
  await holder.waitForLine(/^ready$/, timeouts.command);
  const lab = new ServicesHome(await createTemporaryDirectory(), holder);
  await mkdir(`${lab.home}/apache`, { recursive: true });
  await symlink(kafka, resolveKafka(lab.home).home);
  return lab;
}
