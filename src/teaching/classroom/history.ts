/** Selects versions from a student's history, for `grade` and the export. This code is pure. */
import { type ClassStore, getWorkPath } from "./class-store.ts";
import type { Version } from "./fields.ts";
import { findByNumber } from "./identity.ts";
import type { Student } from "./student.ts";

/** Each list is newest first, and has each program once. */
export interface LabHistory {
  /** Begins with the last save, even if an older checkpoint from another computer arrived after it. */
  readonly versions: readonly Version[];
  /** The versions that passed the highest step. There are several if the student has repeated it. */
  readonly furthest: readonly Version[];
  readonly starters: readonly Version[];
  /** The last new program that arrived after the deadline, or null. */
  readonly late: Version | null;
}

/** These limit the work that one student can cause for `grade`. */
const furthestMax = 3;
const startersMax = 16;

/** Returns a lab's history up to the deadline `untilMs`, by the teacher's clock. */
export function getHistory(student: Student, lab: string, untilMs = Number.POSITIVE_INFINITY): LabHistory {
  const all = student.versions.filter((each) => each.lab === lab).reverse();
  const inTime = all.filter(({ atMs }) => atMs <= untilMs);
  const lastSave = inTime.filter(({ checkpoint }) => checkpoint === undefined).slice(0, 1);
  const highest = inTime.reduce((most, each) => Math.max(most, getPassedStep(each) ?? 0), 0);
  const starters = all.filter(({ checkpoint }) => checkpoint?.kind === "starter");
  const known = new Set([...inTime, ...starters].map(({ program }) => program));
  return {
    versions: dropRepeats([...lastSave, ...inTime]),
    furthest: dropRepeats(inTime.filter((each) => getPassedStep(each) === highest)).slice(0, furthestMax),
    starters: dropRepeats(starters).slice(0, startersMax),
    late: all.find(({ program }) => !known.has(program)) ?? null,
  };
}

/** Returns each student's history up to `untilMs`, with paths in the class's folder. */
export function listHandIns(store: ClassStore, lab: string, untilMs = Number.POSITIVE_INFINITY) {
  return store.rows.map((student) => {
    const { id, number, name, progress } = student;
    const { versions, furthest, starters, late } = getHistory(student, lab, untilMs);
    const locate = (each: Version) => ({
      ...each,
      entry: getWorkPath(id, each.digest),
      passedStep: getPassedStep(each),
    });
    // A step's event may have arrived without its checkpoint.
    const steps = [...(progress.labs.get(lab)?.steps.values() ?? [])];
    return {
      rosterEntry: { number, name, siteId: findByNumber(store.info.roster ?? [], number)?.siteId ?? "" },
      versions: versions.map(locate),
      furthest: furthest.map(locate),
      starters: starters.map(locate),
      hasPassed:
        furthest.length > 0 || steps.some(({ checks, doneMs }) => checks > 0 && doneMs !== null && doneMs <= untilMs),
      lateMs: late?.atMs ?? null,
    };
  });
}

function getPassedStep({ checkpoint }: Version): number | null {
  return checkpoint?.kind === "passed" ? checkpoint.step : null;
}

function dropRepeats(versions: readonly Version[]): Version[] {
  return [...Map.groupBy(versions, ({ program }) => program).values()].flatMap((same) => same.slice(0, 1));
}
