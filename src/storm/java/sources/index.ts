/** Turns a Java source file or a folder into a jar and its main class. Decision 076 has the rules. */
export { type BuildOptions, buildJavaSources } from "./build.ts";
export { isJavaSource, listJavaSources } from "./project.ts";
export { findStaleJar } from "./stale-jar.ts";
