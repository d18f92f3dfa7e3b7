/** Prepares a thread that tries a user's code once. The first thread sends one message, gets an answer, and ends the thread. */
import { once } from "node:events";
import { parentPort, workerData } from "node:worker_threads";
import { must, ownCommand, realRuntime, startLoopWatchdog } from "../base/index.ts";
import { authorFrames, resolvePackageToThisProgram } from "../code/index.ts";
import { catchPrints } from "./author-output.ts";

interface Guard {
  /** Only processor time counts, so a busy machine makes no hang. */
  readonly cpuSecsMax: number;
  printed(line: string): void;
  /** Nobody has caught this exception. */
  threw(thrown: unknown): void;
  /** The code blocks the thread and has used up its time. `here` has its stack. */
  hangs(here: Error): void;
}

export const port = must(parentPort, "a channel to the first thread");

export async function firstMessage<Message>(): Promise<Message> {
  return (await once(port, "message"))[0] as Message;
}

/** Call it once, before the user's code is loaded. `renewTime` gives the code its whole time again. */
export function guardThread({ cpuSecsMax, printed, threw, hangs }: Guard) {
  const runtime = realRuntime({ name: String(workerData.name), self: { command: ownCommand() } });
  let before = process.threadCpuUsage();
  Error.stackTraceLimit = 50;
  catchPrints(process, (_stream, line) => printed(line));
  process.on("uncaughtException", threw);
  startLoopWatchdog(() => {
    const { user, system } = process.threadCpuUsage(before);
    if (user + system > cpuSecsMax * 1e6) hangs(new Error());
  });
  resolvePackageToThisProgram();
  const renewTime = (): void => {
    before = process.threadCpuUsage();
  };
  return { runtime, renewTime };
}

/** Returns the user's places in a stack, the innermost first. With `url`, only those in that file. */
export function placesOf(thrown: unknown, url = ""): { readonly file: string; readonly line: string }[] {
  return authorFrames(thrown).flatMap((frame) => {
    const [, file, line] = (frame.includes(url) && /\/([^/?]+)(?:\?\w+)?:(\d+):\d+\)?$/.exec(frame)) || [];
    return file === undefined || line === undefined ? [] : [{ file, line }];
  });
}
