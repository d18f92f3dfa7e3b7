/** Exports the parts that need no user program: Apache Storm, storm-lab's own classes, and class archives. */

export { findSupportSources, type SupportJar, supportJars } from "../software/javac/index.ts";
export { java8LocaleOption, listJava8Options } from "./java-8/locale-data.ts";
export { parseJavaOptions } from "./jvm.ts";
export { listHugePageOptions, listJvmOptions, listWorkerTuning, noLogJmx } from "./jvm-options.ts";
export { describeLocalArchive, openLocalArchive } from "./local-archive.ts";
export { listAgentOptions } from "./needs/agent-options.ts";
export { listAddressOptions } from "./needs/mapping.ts";
export {
  type CallRedirects,
  findRewriter,
  formatCall,
  type RewriteJob,
  type Rewriter,
  rewriteClasses,
} from "./rewriter/rewrite-classes.ts";
export { planRewrites, writeRewrittenStorm } from "./rewriter/rewritten-storm.ts";
export { localAddress, stormRewrites } from "./rewriter/storm-rewrites.ts";
export { findStormJars, installStorm, resolveStorm } from "./storm-home.ts";
export { writeAgentJar } from "./support/agent-jar.ts";
export { loadWithStandIns, writeStandInJar, writeSupportJar } from "./support/stand-in-classes.ts";
export { cacheClassesForChecks, loadSupportClasses, type Toolchain } from "./support/support-classes.ts";
