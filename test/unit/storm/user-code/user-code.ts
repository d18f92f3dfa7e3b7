/** Helpers that write a user's source files into a test folder, and pack them for a worker. */
import { mkdir, writeFile } from "node:fs/promises";
import { dirname } from "../../../../src/platform/base/paths.ts";
import type { StormTopology } from "../../../../src/platform/wire/thrift/index.ts";
import { createRealRuntime, type Runtime } from "../../../../src/runtime/index.ts";
import { defineTopology, openModule, packCode, topologyToThrift } from "../../../../src/storm/user-code/index.ts";
import type { TemporaryDirectory } from "../../../kit/index.ts";

export const runtime: Runtime = createRealRuntime({ name: "test", self: { command: [] } });

/** Writes `files`, which maps relative paths to their contents. */
export async function writeFiles(
  directory: TemporaryDirectory,
  files: Readonly<Record<string, string>>,
): Promise<void> {
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(directory.join(path)), { recursive: true });
    await writeFile(directory.join(path), text);
  }
}

export interface Packed {
  readonly name: string;
  readonly archive: Uint8Array;
  readonly thrift: StormTopology;
}

/** Does what a submit does before it calls nimbus, for each topology that the module makes. */
export async function pack(
  path: string,
  args: readonly string[] = [],
  workingDirectory = process.cwd(),
): Promise<Packed[]> {
  const given = { path, args, workingDirectory };
  const packed: Packed[] = [];
  const { build, imports } = await openModule({
    runtime,
    given,
    enough: new Promise(() => {}),
    receive: async ({ name, topology }, record) => {
      const { archive, entry } = await packCode({ runtime, given, imports: record, build: "program", name });
      packed.push({ name, archive, thrift: topologyToThrift(topology.description, entry) });
    },
  });
  if (build !== null) {
    const { name, topology } = await defineTopology(given, build);
    const { archive, entry } = await packCode({ runtime, given, imports, build: "function", name });
    packed.push({ name, archive, thrift: topologyToThrift(topology.description, entry) });
  }
  imports.close();
  return packed;
}

/** Returns the text of a topology with one spout. The spout's class is `Spout`, and `text` comes before it. */
export function buildTopologySource(text: string, name = '"wc"'): string {
  return `${text}
import { TopologyBuilder } from "storm-lab";
export default (args) => {
  const builder = new TopologyBuilder();
  builder.setSpout("spout", new Spout(args), 2);
  return { name: ${name}, topology: builder.createTopology() };
};
`;
}

/** Returns the source of a spout that reports the value of `expression`. */
export function buildSpoutSource(expression: string): string {
  return `
import { BaseRichSpout } from "storm-lab";
export class Spout extends BaseRichSpout {
  constructor(args) { super(); this.args = args; this.made = ${expression}; }
  nextTuple() {}
  says() { return ${expression}; }
  declareOutputFields(declarer) { declarer.declare(["word"]); }
}
`;
}

export interface ReportingSpout {
  readonly made: unknown;
  readonly args: readonly string[];
  says(): unknown;
}
