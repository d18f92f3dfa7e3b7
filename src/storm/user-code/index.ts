/** Loads and packs user code, and loads it again on the workers. */

import { findErrorLine } from "./load/module-file.ts";
import { importOwnPackage } from "./load/program-package.ts";

export { type ForeignAddon, findForeignAddons } from "./archive/native-addons.ts";
export { type PackedCode, packCode } from "./archive/pack.ts";
export { readArchive } from "./archive/read-archive.ts";
export { unpackCode, unpackZip } from "./archive/unpack.ts";
export { checkForApacheStorm, type Feature, features, findLimitedFeatures } from "./engines.ts";
export { findMistakeHint } from "./errors/mistake-hints.ts";
export { userCodeExitError } from "./errors/user-code-exit.ts";
export { findErrorOrigin, findUserSite, isCalledByStormLab, listUserFrames } from "./errors/user-frames.ts";
export { type LoadedCode, loadCode } from "./load/load-code.ts";
export { type LoadedComponent, loadComponent } from "./load/load-component.ts";
export { type LoadedTopology, loadTopology } from "./load/load-topology.ts";
export { loadTopologyCopy } from "./load/module-copies.ts";
export { checkModuleFile, checkSyntax, findSourceLocation, importModule } from "./load/module-file.ts";
export { resolvePackageToThisProgram } from "./load/program-package.ts";
export { findTopologyFiles } from "./load/project-folder.ts";
export { observeSources } from "./load/source-observer.ts";
export type { SubmissionArguments } from "./load/submission-arguments.ts";
export { findMainThreadCall, findModuleVariable } from "./load/thread-hazards.ts";
export { defineTopology, openModule } from "./load/user-module.ts";
export { beginLocalRun, LocalRunWatch } from "./submit/local-runs.ts";
export { StormSubmitter } from "./submit/storm-submitter.ts";
export { submissionVariable } from "./submit/submit-alone.ts";
export { topologyFromThrift } from "./thrift/from-thrift.ts";
export { confFromJson, confToJson, validateJsonConf } from "./thrift/json-conf.ts";
export { bundledProgram, topologyToThrift } from "./thrift/to-thrift.ts";

/** A sample that warms up the TypeScript parser, whose WebAssembly functions are compiled on first use. */
const sampleModule = `import { A, type B } from "a";
class C<T> extends A { private d!: Map<string, T[]>; e(f: B, g = 1): void { if (f) return this.h(["i" + \`\${g}\`], { f }); } }
export default async () => { for (const j of new C() as B) await j?.k; };`;

/**
 * Loads Node's parser of TypeScript and the package `storm-lab` now, so that the first topology does not wait for them.
 */
export async function preloadLoader(): Promise<void> {
  findErrorLine(sampleModule);
  await importOwnPackage();
}

/** Like `preloadLoader`, but also loads the packer. */
export async function preloadTools(): Promise<void> {
  await preloadLoader();
  await import("./archive/zip.ts");
}

/** Returns a zip archive of these files, by path. The first call loads the packer. */
export async function zipFiles(files: ReadonlyMap<string, Uint8Array>): Promise<Uint8Array> {
  return (await import("./archive/zip.ts")).zip(files);
}

export { describeGraph } from "./describe-graph.ts";
export { getLocalSubmissionReceiver, receiveLocalSubmissions } from "./submit/submission-receiver.ts";
export { groupingToThrift } from "./thrift/grouping.ts";
