/** The options of short-lived JVMs, such as javac. */
import { type Environment, omitConflictingOptions, serialCollector, smallFirstHeap } from "../apache/given-options.ts";

/** Disables Java's optimizing compiler, which does not pay off in a short run. */
export const quickCompiler = "-XX:TieredStopAtLevel=1";
/** PerfData is off, because a killed JVM leaves its file behind. */
export const shortLivedOptions: readonly string[] = [quickCompiler, serialCollector, "-XX:-UsePerfData"];

/** Returns the options of javac and the rewriter, without those that conflict with the user's environment. */
export function listShortLivedOptions(env: Environment): string[] {
  return omitConflictingOptions([...shortLivedOptions, smallFirstHeap], env);
}
