/**
 * Builds, adapts and launches a user's Java program for all commands. This module does not depend on a cluster.
 *
 * - `build/` compiles a source file or a folder into a jar. It is an entry point.
 * - `bridge/` adapts the jars to the running Storm.
 * - `needs/` finds the services and files that a program needs, and redirects its connections.
 * - `program/` has `openProgram`, which each command calls. `launch.ts` starts a JVM, with `jvm-options.ts`.
 * - `diagnose/` explains a failure. `java-exception.ts` reads stack traces and `mistakes.ts` explains them; both are
 *   entry points.
 * - `rewriter/` changes bytecode.
 * - `support/` compiles the classes of `src/java/agent`, which run inside the JVM. `java-channel.ts` talks to them.
 *
 * `toolchain.ts` is the entry point for the parts that need no program, so that a supervisor loads less code.
 */
export { ClassFile, type Reference } from "./bridge/class-file.ts";
export { JarFile } from "./bridge/jar-file.ts";
export { linkJars } from "./bridge/link-jars.ts";
export { requireBytecode } from "./bytecode.ts";
export type { BuildEvent, JarOptions, JavaContext, ProgramEvent } from "./context.ts";
export { type BoltCode, inspectBolt } from "./diagnose/bolt-code.ts";
export { listStaticFieldWarnings } from "./diagnose/field-warnings.ts";
export { adviseNeed, appendSentence, formatNeedWarning } from "./diagnose/need-advice.ts";
export { hasFailedToClose, mainFailed } from "./diagnose/program-failure.ts";
export { outlineProgram } from "./diagnose/program-outline.ts";
export { type ProgramEnd, ProgramOutput } from "./diagnose/program-output.ts";
export { addSameNameFile } from "./diagnose/same-name-file.ts";
export { adviseStorm2Change } from "./diagnose/storm-2-changes.ts";
export { TraceFilter } from "./diagnose/trace-filter.ts";
export { TraceFolder } from "./diagnose/trace-folder.ts";
export { NeedReader, type UnmetNeed } from "./diagnose/unmet-need.ts";
export { listJarClasses } from "./jar-classes.ts";
export { type JavaSource, jarFailedError, noJavaOnNodesError, submissionBrokenError } from "./jar-errors.ts";
export { launchJvm, prepareRunFolder, type RunFolder } from "./launch.ts";
export { checkNeeds, listSqlFiles } from "./needs/check-needs.ts";
export { type Connection, describeAgentLine, failureReasons, parseConnection } from "./needs/connections.ts";
export type { Needs } from "./needs/find-needs.ts";
export { hasServers, listMappingOptions, type Mapping } from "./needs/mapping.ts";
export { openProgram, type Program } from "./program/open-program.ts";
export { type LocatedCall, ProgramCode } from "./program/program-code.ts";
export { callsKafka, listClientOptions, listForwarderOptions, listRedirectOptions } from "./program/redirect.ts";
export { startsSpring } from "./program/spring.ts";
export { openStorm1Program } from "./program/storm-1-program.ts";
