/** Runs the program in a jar without a cluster. This entry point loads nimbus' statistics and a ZooKeeper server, which `submit` does not need. */
export { javaOptions } from "../jvm.ts";
export { prepareLocalJar } from "./local-jar.ts";
export type { JavaProgram } from "./local-run.ts";
