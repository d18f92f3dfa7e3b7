/**
 * A user's program in Java, whichever command runs it. This module knows no cluster.
 *
 * - `build/` compiles a source file or a folder into a jar. It is an entry point.
 * - `bridge/` makes the jars fit the running Storm.
 * - `needs/` finds the services and files that a program needs, and redirects its connections.
 * - `program/` prepares and inspects a program.
 * - `diagnose/` explains a failure. Its `java-exception.ts` reads stack traces, and is an entry point.
 * - `rewriter/` changes bytecode.
 * - `support/` compiles the classes of `src/jvm`, which run inside the JVM. `java-channel.ts` talks to them.
 *
 * `toolchain.ts` is the entry point for what needs no program, so that a supervisor loads little.
 */
export { ClassFile, parseClass, type Reference } from "./bridge/class-file.ts";
export { fluxMainClass } from "./bridge/flux.ts";
export { JarFile } from "./bridge/jar-file.ts";
export { type LinkedJars, linkJars } from "./bridge/link-jars.ts";
export { findCompatibleJava, requireBytecode } from "./bytecode.ts";
export type { BuildEvent, JarOptions, JavaContext, LinkEvent, ProgramEvent } from "./context.ts";
export { findNamesake } from "./diagnose/namesake.ts";
export { adviseNeed, appendSentence, formatNeedWarning } from "./diagnose/need-advice.ts";
export { ErrorOutput, hasFailedToClose, mainFailed, programFailedError } from "./diagnose/program-failure.ts";
export { TraceFilter } from "./diagnose/trace-filter.ts";
export { TraceFolder } from "./diagnose/trace-folder.ts";
export { NeedReader, type UnmetNeed } from "./diagnose/unmet-need.ts";
export { type JarClasses, listJarClasses } from "./jar-classes.ts";
export {
  type JavaSource,
  noJavaOnNodesError,
  requireClass,
  submissionBrokenError,
  wrongClassError,
} from "./jar-errors.ts";
export { spawnJava } from "./java-channel.ts";
export { checkNeeds, listSqlFiles } from "./needs/check-needs.ts";
export { serverClients } from "./needs/clients.ts";
export { describeConnection, parseConnection } from "./needs/connections.ts";
export type { Needs } from "./needs/find-needs.ts";
export { listMappingOptions, type Mapping } from "./needs/mapping.ts";
export { type PreparedProgram, prepareProgram } from "./program/prepare-program.ts";
export { type LocatedCall, ProgramCode } from "./program/program-code.ts";
