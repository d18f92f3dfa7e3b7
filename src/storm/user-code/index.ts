/** Brings an author's code from a file to the workers. */

export { type ForeignAddon, findForeignAddons } from "./archive/native-addons.ts";
export { type PackedCode, packCode } from "./archive/pack.ts";
export { readArchive } from "./archive/read-archive.ts";
export { unpackCode, unpackZip } from "./archive/unpack.ts";
export { checkForApacheStorm, type Feature, features, findLimitedFeatures } from "./engines.ts";
export { findMistakeHint } from "./errors/mistake-hints.ts";
export { userCodeExitError } from "./errors/user-code-exit.ts";
export { findErrorOrigin, isCalledByStormLab, listUserFrames } from "./errors/user-frames.ts";
export { type LoadedCode, loadCode } from "./load/load-code.ts";
export { type LoadedComponent, loadComponent } from "./load/load-component.ts";
export { type LoadedTopology, loadTopology } from "./load/load-topology.ts";
export { checkModuleFile, importModule } from "./load/module-file.ts";
export { resolvePackageToThisProgram } from "./load/program-package.ts";
export type { SubmissionArguments } from "./load/submission-arguments.ts";
export { findMainThreadCall, findModuleVariable } from "./load/thread-hazards.ts";
export { defineTopology, openModule } from "./load/user-module.ts";
export { beginLocalRun } from "./submit/local-runs.ts";
export { StormSubmitter } from "./submit/storm-submitter.ts";
export { submissionVariable } from "./submit/submit-alone.ts";
export { topologyFromThrift } from "./thrift/from-thrift.ts";
export { confFromJson, confToJson } from "./thrift/json-conf.ts";
export { bundledProgram, topologyToThrift } from "./thrift/to-thrift.ts";

/** Returns a zip archive of these files, by path. The first call loads the packer. */
export async function zipFiles(files: ReadonlyMap<string, Uint8Array>): Promise<Uint8Array> {
  return (await import("./archive/zip.ts")).zip(files);
}
