/** Prepares and inspects the program in a jar, for a module that starts Java by itself. */
export type { BuildEvent, JarOptions, JavaContext } from "../context.ts";
export { TraceFilter } from "../failure/trace-filter.ts";
export { spawnJava } from "../java-channel.ts";
export { formatJavaException, readJavaException } from "../java-exception.ts";
export { parseJavaOptions } from "../jvm.ts";
export { openLocalArchive } from "../local/local-archive.ts";
export { checkNeeds, listSqlFiles } from "../needs/check-needs.ts";
export type { Needs } from "../needs/find-needs.ts";
export type { Mapping } from "../needs/mapping.ts";
export { listOpenOptions } from "../open-packages.ts";
export { ErrorOutput, mainFailed, programFailedError } from "../program-failure.ts";
export type { CallRedirects } from "../rewriter/rewrite-classes.ts";
export { findRewriter } from "../rewriter/rewrite-classes.ts";
export { loadWithStandIns } from "../stand-ins/stand-in-classes.ts";
export type { Toolchain } from "../support/support-classes.ts";
export { type PreparedProgram, prepareProgram } from "./prepare-program.ts";
export type { LocatedCall } from "./program-code.ts";
export { ProgramCode } from "./program-code.ts";
