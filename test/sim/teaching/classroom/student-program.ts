/**
 * A student in the simulated world. The student goes through a lab, which stores the events as always,
 * and sometimes sends them to a class.
 */

import { pause, type Runtime } from "../../../../src/runtime/index.ts";
import type { Program } from "../../../../src/runtime/simulated/index.ts";
import { ClassMember } from "../../../../src/teaching/classroom/index.ts";
import type { ClassAddress } from "../../../../src/teaching/classroom/join-code.ts";
import {
  applyEvent,
  type LabEvent,
  noProgress,
  type Progress,
  ProgressFile,
} from "../../../../src/teaching/lab-engine/index.ts";

const steps = ["up", "submit", "guess", "kill", "look"];
const lab = "five-minutes";
const folder = "/home/labs";
const syncMs = 400;

function createContext(runtime: Runtime) {
  return { runtime, folder: "/home/class", eventsPath: `${folder}/events.ndjson`, home: "/home" };
}

/**
 * Runs until it has made `count` events and the class has got all of them. After a kill and a restart, it continues.
 */
export function createStudentProgram(meeting: ClassAddress, count: number): Program {
  return async (runtime, [name = ""]) => {
    const context = createContext(runtime);
    const file = await ProgressFile.open(runtime, folder);
    let isDone = false;
    const walking = walk(runtime, file, count).then(() => {
      isDone = true;
    });
    let member = await ClassMember.open(context);
    for (;;) {
      member ??= await ClassMember.join(context, { meeting, name, takesFaults: false }).catch(() => null);
      const wasDone = isDone;
      const response = await member?.sync(syncMs);
      if (wasDone && response?.kind === "heard" && response.waiting === 0) {
        await walking;
        await member?.[Symbol.asyncDispose]();
        return 0;
      }
      await pause(runtime.timers, runtime.random.below(syncMs));
    }
  };
}

async function walk(runtime: Runtime, file: ProgressFile, count: number): Promise<void> {
  const { random, timers } = runtime;
  if (file.progress.current === null)
    await file.add({ lab, event: "started", folder: "/anna/lab-1", cluster: "local", content: "abc" });
  for (let made = 0; made < count; made++) {
    const step = steps[random.below(steps.length)] as string;
    const kind = random.below(6);
    if (kind < 2) await file.add({ lab, event: "step-begun", step, baseline: random.uint32() });
    else if (kind === 2) await file.add({ lab, event: "hinted", step, hint: 1 + random.below(3) });
    else if (kind === 3) await file.add({ lab, event: "predicted", step, answer: String(random.below(3)) });
    else await file.add({ lab, event: "checked", step, met: kind === 5, seen: `${random.below(9)} in /home/lab-1` });
    await pause(timers, random.below(300));
  }
}

/** Returns the part of the student's own file that the class may know. */
export async function readSharedProgress(runtime: Runtime): Promise<Progress> {
  const text = new TextDecoder().decode(await runtime.fs.readFile(createContext(runtime).eventsPath));
  const events = text.split("\n").flatMap((line): LabEvent[] => {
    try {
      return [JSON.parse(line) as LabEvent];
    } catch {
      return [];
    }
  });
  return events.map(toSharedEvent).reduce(applyEvent, noProgress);
}

function toSharedEvent(event: LabEvent): LabEvent {
  if (event.event === "started") return { ...event, folder: "", cluster: null };
  if (event.event === "step-begun")
    return { v: 1, atMs: event.atMs, lab: event.lab, event: event.event, step: event.step };
  return event.event === "checked" ? { ...event, seen: event.seen.replace("/home", "~") } : event;
}
