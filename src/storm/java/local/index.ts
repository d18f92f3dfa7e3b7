/** Runs the program in a jar without a cluster. Only this entry point loads nimbus and ZooKeeper. */

export { planDebugging } from "./debugging.ts";
export { prepareLocalJar } from "./local-jar.ts";
export { debugLimit } from "./local-log.ts";
export type { JavaProgram } from "./local-run.ts";
export { describeNoTopology } from "./no-tuples.ts";
export { type LocalStandby, startLocalStandby } from "./standby.ts";
export type { StayEvent } from "./staying.ts";
