/** Turns a Java source file or a folder into a jar and its main class. docs/design/java.md has the rules. */

export type { ResidentCompile } from "../../software/javac/index.ts";
export { type BuildOptions, buildJavaSources } from "./build.ts";
export { installCompilerLibraries } from "./compile-for-storm.ts";
export { describeCompilerArchive } from "./javac.ts";
export { findImpliedLibraries } from "./libraries.ts";
export { isJavaSource, listJavaSources, listProgramChoices, predictLaunch } from "./program.ts";
export type { ProgramName } from "./program-name.ts";
export { openResidentCompiler } from "./resident-compiler.ts";
export { findStaleJar } from "./stale-jar.ts";
