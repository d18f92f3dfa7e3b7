/**
 * The bridge: runs TypeScript topologies with two workers on the Apache Storm that oracle.ts starts. Each task is a
 * `storm-lab component` subprocess.
 */
import assert from "node:assert/strict";
import { join } from "node:path";
import { build } from "esbuild";
import { StormTopology as ThriftTopology } from "../../../src/platform/wire/thrift/index.ts";
import { getSelfCommand } from "../../../src/runtime/index.ts";
import { registerJsonClasses } from "../../../src/storm/submit/apache.ts";
import { type Conf, type StormTopology, toSubprocessDescription } from "../../../src/storm/topology/index.ts";
import { topologyToThrift } from "../../../src/storm/user-code/index.ts";
import { createTemporaryDirectory, type TemporaryDirectory, timeouts } from "../../kit/index.ts";
import type { Oracle } from "../oracle.ts";

interface BridgeResult {
  /** One report per task, in any order. */
  readonly reports: readonly string[];
  /** How many tuples Storm's ShellBolts hold at the end. */
  readonly heldTuples: number;
  /** The number of workers that ran a non-system task. */
  readonly workers: number;
}

/** The type of the `createTopology` export of this folder's modules. The argument is plain JSON. */
type CreateTopology = (argument: unknown) => { readonly topology: StormTopology; readonly conf: Conf };

/**
 * How many topologies the oracle runs at once. Each starts about eight processes, and more would only wait for a core.
 */
export const bridgeRuns = 4;

const bridgeConf: Conf = {
  "topology.workers": 2,
  // Serialize every tuple with Kryo, regardless of task placement.
  "topology.testing.always.try.serialize": true,
  // Poll idle spouts less often, because each poll is a round trip to a subprocess.
  "topology.spout.wait.park.microsec": 50_000,
  "topology.bolt.wait.park.microsec": 30_000,
};

export class Bridge implements AsyncDisposable {
  readonly #oracle: Oracle;
  readonly #folder: TemporaryDirectory;
  readonly #create: CreateTopology;

  /** `file` is a module of this folder. It is bundled once, because thousands of processes load it. */
  static async open(oracle: Oracle, file: string): Promise<Bridge> {
    const { createTopology } = (await import(`./${file}`)) as { createTopology: CreateTopology };
    const folder = await createTemporaryDirectory();
    const contents = `import { createTopology } from "./${file}";
      export default ([json]) => ({ name: "bridge", ...createTopology(JSON.parse(json)) });`;
    await build({
      stdin: { contents, resolveDir: import.meta.dirname },
      ...{ bundle: true, format: "esm", platform: "node", external: ["storm-lab"] },
      outfile: join(folder.path, "topology.mjs"),
    });
    return new Bridge(oracle, folder, createTopology);
  }

  private constructor(oracle: Oracle, folder: TemporaryDirectory, create: CreateTopology) {
    this.#oracle = oracle;
    this.#folder = folder;
    this.#create = create;
  }

  /**
   * Returns the tasks' reports. Rejects if a component fails, if the run does not end, or if Storm
   * still holds a tuple then.
   */
  async run(argument: unknown): Promise<unknown[]> {
    const { topology, conf } = this.#create(argument);
    const { description } = topology;
    const entry = join(this.#folder.path, "topology.mjs");
    // Escape non-ASCII characters, because Java encodes a command line in the locale's charset, which may be ASCII.
    const json = JSON.stringify(argument).replace(
      /[^ -~]/g,
      (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`,
    );
    const commands = description.components.map(({ id, shell }) => [
      id,
      shell ?? [...getSelfCommand(), "component", `${entry}#${id}`, json],
    ]);
    const thrift = ThriftTopology.encode(topologyToThrift(toSubprocessDescription(description), entry));
    const outcome = await this.#oracle.run(
      { javaClass: "BridgeInterpreter" },
      {
        thrift: Buffer.from(thrift).toString("base64"),
        conf: registerJsonClasses(description, { ...conf, ...bridgeConf }, {}),
        commands: Object.fromEntries(commands),
        tasks: description.components.reduce((sum, { parallelismHint }) => sum + parallelismHint, 0),
        releaseMs: timeouts.response,
      },
    );
    if ("error" in outcome) throw new Error(outcome.error);
    const result = outcome.result as BridgeResult;
    assert.equal(result.workers, 2, "the tasks must run in two workers");
    assert.equal(result.heldTuples, 0, `Storm's workers still hold ${result.heldTuples} tuples`);
    return result.reports.map((text) => JSON.parse(text));
  }

  [Symbol.asyncDispose](): PromiseLike<void> {
    return this.#folder[Symbol.asyncDispose]();
  }
}
