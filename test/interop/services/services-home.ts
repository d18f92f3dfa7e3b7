/** Services take their usual ports, so each test runs its commands in its own network namespace. That needs root. */
import { mkdir, symlink } from "node:fs/promises";
import { fetchKafka } from "../../../scripts/interop/apache-kafka-jars.ts";
import { resolveKafka } from "../../../src/software/index.ts";
import { ClusterHome } from "../../e2e/cluster-processes.ts";
import {
  createNetworkNamespace,
  createTemporaryDirectory,
  eventually,
  getStormLabCommand,
  type NetworkNamespace,
  type RunningProcess,
  startProcess,
  type TemporaryDirectory,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";

/**
 * `start`, `run` and the methods that call them work in the namespace.
 * It has only loopback, so nothing can be downloaded there.
 */
export class ServicesHome extends ClusterHome {
  readonly #network: NetworkNamespace;

  constructor(directory: TemporaryDirectory, network: NetworkNamespace) {
    super(directory);
    this.#network = network;
  }

  /** A command prefix that runs a command in the namespace. */
  get enter(): readonly string[] {
    return this.#network.enter;
  }

  override start(args: readonly string[], input?: string): RunningProcess {
    return this.startProgram([...getStormLabCommand(), ...args], input);
  }

  /** Starts any program in the namespace. */
  startProgram(argv: readonly string[], input?: string): RunningProcess {
    const options = { cwd: this.directory.path, env: this.env, ...(input === undefined ? {} : { input }) };
    const [program, ...args] = this.#network.enter;
    return startProcess(program, [...args, ...argv], options);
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
    await using _network = this.#network;
    await super[Symbol.asyncDispose]();
  }
}

/** Creates a home folder with Kafka installed. */
export async function createServicesHome(): Promise<ServicesHome> {
  const lab = new ServicesHome(await createTemporaryDirectory(), await createNetworkNamespace());
  await linkKafka(lab.home);
  return lab;
}

/** Links only Kafka's jars, because a broker writes its class archive beside them. */
export async function linkKafka(labHome: string): Promise<void> {
  const { home } = resolveKafka(labHome);
  await mkdir(home, { recursive: true });
  await symlink(`${await fetchKafka()}/lib`, `${home}/lib`);
}
