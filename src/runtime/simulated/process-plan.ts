/** Describes how to start a simulated process. */
import type { ParentChannel } from "../runtime.ts";
import type { SimulatedHost } from "./host.ts";
import type { Program, SimulatedProcess } from "./process.ts";
import type { SimulatedSocket } from "./socket.ts";

/** The parameters for starting a process. `program` is absent when a test drives the process by hand. */
export interface ProcessPlan {
  readonly name: string;
  readonly host: SimulatedHost;
  readonly cwd: string;
  readonly parent: SimulatedProcess | null;
  readonly detached: boolean;
  readonly program: Program | null;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** The process's end of the message channel to its parent. */
  readonly channel: (process: SimulatedProcess) => ParentChannel | null;
  /** The process's end of the pipe to its parent: its standard input and output. */
  readonly pipe?: (process: SimulatedProcess) => SimulatedSocket | null;
  /** Gets the process's log, line by line. */
  readonly output: ((process: SimulatedProcess, line: string) => void) | null;
}

export type StartProcess = (plan: ProcessPlan) => SimulatedProcess;
