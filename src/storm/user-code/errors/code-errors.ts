/** The errors of this module, in words. */
import { exitCodes, StormLabError, suggest } from "../../../platform/base/index.ts";
import { codeBytesMax, codeFilesMax } from "../archive/code-limits.ts";

export function foreignComponentError(id: string, whatItIs: string): StormLabError {
  return foreignTopologyError(`component "${id}" is ${whatItIs}`);
}

export function foreignGroupingError(componentId: string, whatItIs: string): StormLabError {
  return foreignTopologyError(`a grouping of component "${componentId}" is ${whatItIs}`);
}

function foreignTopologyError(what: string): StormLabError {
  return new StormLabError({
    code: "SL-TOPOLOGY-FOREIGN",
    what,
    why: "only a Java worker can read it, and this topology runs without Java workers",
    hint: suggest(
      "write this part in TypeScript, or submit the whole topology as a jar: {0}",
      "storm-lab submit APP.jar CLASS",
    ),
    exitCode: exitCodes.refused,
  });
}

const mebibyte = 1024 * 1024;
const largestShown = 3;

/** `files`: the files that were collected until the limit was reached. */
export function codeTooLargeError(entry: string, files: ReadonlyMap<string, Uint8Array>): StormLabError {
  const largest = [...files].sort(([, a], [, b]) => b.length - a.length).slice(0, largestShown);
  const sizes = largest.map(([path, { length }]) => `${path} (${(length / mebibyte).toFixed(1)} MiB)`);
  return new StormLabError({
    code: "SL-CODE-TOO-LARGE",
    what: `${entry} and what it imports are more than ${codeBytesMax / mebibyte} MiB or ${codeFilesMax} files`,
    why: `all of it goes to every node that runs the topology; the largest are ${sizes.join(", ")}`,
    hint: "import less of a large package, or keep data on the nodes and read it by its path",
    exitCode: exitCodes.usage,
  });
}

/** One of the author's files has a name that the archive itself needs. */
export function reservedFileError(path: string): StormLabError {
  return new StormLabError({
    code: "SL-CODE-RESERVED",
    what: `${path} cannot be packed`,
    why: "storm-lab needs this name for a file of its own in the archive",
    hint: "rename it",
    exitCode: exitCodes.usage,
  });
}

export function invalidArchiveError(reason: string): StormLabError {
  return new StormLabError({
    code: "SL-CODE-ARCHIVE",
    what: `the topology's archive is not used: ${reason}`,
    why: "it was damaged on its way, or another program made it",
    hint: "submit the topology again",
    exitCode: exitCodes.refused,
  });
}

export function manifestVersionError(version: unknown, packedBy: unknown): StormLabError {
  return new StormLabError({
    code: "SL-CODE-VERSION",
    what: `the topology's archive has the form ${JSON.stringify(version)}, packed by ${JSON.stringify(packedBy)}`,
    why: "another version of storm-lab submitted it",
    hint: "run the same version on all nodes, and submit the topology again",
    exitCode: exitCodes.unsupported,
  });
}

/** On the worker, the module makes another topology than it made at the submission. */
export function codeDiffersError(path: string, difference: string): StormLabError {
  return new StormLabError({
    code: "SL-CODE-DIFFERS",
    what: `${path} does not make the topology that was submitted: ${difference}`,
    why: "each worker makes the topology again, from the same code and arguments",
    hint: "make it depend only on its arguments: not on the time, random numbers, the environment or files that may change",
    exitCode: exitCodes.refused,
  });
}
