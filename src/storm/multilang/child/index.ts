/** Runs storm-lab's spouts and bolts as processes that Storm's ShellSpout and ShellBolt start and talk to. */
export { Parent } from "./parent.ts";
export { ComponentProcess, type ErrorFormatter } from "./run-child.ts";
