/** File-based requests and responses between the benchmark and a topology. Each request type is numbered from 0. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { TopologyContext } from "storm-lab";
import { writeWhole } from "../peer/meter.ts";
import type { Answers, Requests } from "./options.ts";

const pollMs = 20;

/** Calls `handle` for each request. The benchmark sends the next one only when it has all responses. */
export function onRequest<Name extends keyof Requests>(
  folder: string,
  context: TopologyContext,
  name: Name,
  handle: (request: Requests[Name], answer: (answer: Answers[Name]) => void) => unknown,
): void {
  let next = 0;
  setInterval(() => {
    const file = join(folder, `request-${name}-${next}`);
    if (!existsSync(file)) return;
    const answerFile = join(folder, `answer-${name}-${next++}-${context.thisTaskId}`);
    handle(JSON.parse(readFileSync(file, "utf8")) as Requests[Name], (answer) =>
      writeWhole(answerFile, JSON.stringify(answer)),
    );
  }, pollMs).unref();
}

/** Registers this process, so that the benchmark includes it in the measured cost. */
export function registerProcess(folder: string): void {
  writeWhole(join(folder, `pid-${process.pid}`), String(process.pid));
}
