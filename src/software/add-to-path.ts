/** Lets other programs start `storm-lab` by its name, even where it is not installed. */

import { formatBatchFile, quoteShellArg, shellKind } from "../platform/base/index.ts";
import { delimiter, resolve } from "../platform/base/paths.ts";
import { getSelfCommand, type Runtime } from "../runtime/index.ts";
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
  if (shellKind === "windows")
    await runtime.fs.writeFile(`${file}.cmd`, Buffer.from(formatBatchFile("Starts storm-lab.", getSelfCommand())));
  return `${resolve(folder)}${delimiter}${path}`;
}
