/** Writes Flux files into a folder of the test. */
import assert from "node:assert/strict";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { createRealRuntime, type Runtime } from "../../../../src/runtime/index.ts";
import { readFlux } from "../../../../src/storm/flux/index.ts";
import type { FluxTopology } from "../../../../src/storm/flux/read-flux.ts";
import { createTemporaryDirectory } from "../../../kit/index.ts";
import { writeFiles } from "../user-code/user-code.ts";

const runtime: Runtime = createRealRuntime({ name: "test", self: { command: [] } });

export interface FluxOptions {
  /** The default is `topology.yaml`. */
  readonly file?: string;
  readonly args?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly isResolved?: boolean;
}

export async function readFiles(
  files: Readonly<Record<string, string>>,
  options: FluxOptions = {},
): Promise<FluxTopology> {
  await using folder = await createTemporaryDirectory();
  await writeFiles(folder, files);
  const { file = "topology.yaml", args = [], environment = {}, isResolved = false } = options;
  const processes = { ...runtime.processes, environment };
  return await readFlux(
    { ...runtime, processes },
    { path: folder.join(file), args, workingDirectory: folder.path, isResolved },
  );
}

/** Returns the error's code and first line, then the lines below it. */
export async function catchErrorLines(action: Promise<unknown> | (() => unknown)): Promise<string[]> {
  let lines: string[] = [];
  await assert.rejects(typeof action === "function" ? async () => action() : action, (error: StormLabError) => {
    lines = [`${error.code} ${error.message}`, error.why, ...error.trace];
    return true;
  });
  return lines;
}
