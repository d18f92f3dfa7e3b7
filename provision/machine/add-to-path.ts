/** Lets other programs start `storm-lab` by its name, even where it is not installed. */
import { resolve } from "node:path";
import { quoteShellArg } from "../../src/platform/base/index.ts";
import { getSelfCommand, type Runtime } from "../../src/runtime/index.ts";
import { makeExecutable } from "./desired-file.ts";

/** Writes a script into `folder` that starts this very program. Returns `path` with that folder in front. */
export async function addStormLabToPath(
  runtime: Runtime,
  folder: string,
  path = runtime.processes.environment.PATH ?? "/usr/bin:/bin",
): Promise<string> {
  const file = `${folder}/storm-lab`;
  await runtime.fs.makeDirectory(folder);
  await runtime.fs.writeFile(
    file,
    Buffer.from(`#!/bin/sh\nexec ${getSelfCommand().map(quoteShellArg).join(" ")} "$@"\n`),
  );
  await makeExecutable(runtime, [file]);
  return `${resolve(folder)}:${path}`;
}
