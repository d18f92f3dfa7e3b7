/** Judges a machine's disk and its out-of-memory kills, for every view. This code is pure. */
import { createProblem, type Problem } from "../../src/storm/health/index.ts";
import type { MachineFacts } from "./machine-facts.ts";

/** A disk rarely stays at exactly 0, because a failed write gives its space back. */
export const fullBelowMb = 4;
const errorBelowMb = 100;
const warningBelowMb = 1024;
const subject = { role: "host" };

export function checkResources({ home: path, freeBytes, kills = [] }: MachineFacts): Problem[] {
  const ofKills = kills.map(({ process, isCertain }) => reportKill(process, isCertain));
  const freeMb = Math.floor((freeBytes ?? Infinity) / 2 ** 20);
  return freeMb < warningBelowMb ? [reportDisk(path, freeMb), ...ofKills] : ofKills;
}

export function reportDisk(path: string, freeMb: number): Problem {
  const free = freeMb < fullBelowMb ? 0 : freeMb;
  const state = free === 0 ? { en: "is full", zh: "已满" } : { en: `has only ${free} MB left`, zh: `只剩 ${free} MB` };
  const severity = free < errorBelowMb ? "error" : "warning";
  return { ...createProblem(severity, "SL-DOCTOR-DISK", subject, { path, state, free }), where: path };
}

export function reportKill(process: string, isCertain: boolean): Problem {
  const doubt = isCertain ? "" : { en: "probably ", zh: "很可能" };
  return createProblem(isCertain ? "error" : "warning", "SL-DOCTOR-HOST-OOM", subject, { process, doubt });
}
