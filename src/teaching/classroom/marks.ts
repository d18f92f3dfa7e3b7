/** Stores a class's marks. Records are only added, and the mark that counts is computed from them. */
import * as z from "zod";
import { listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import type { ClassStore } from "./class-store.ts";
import { digest, time } from "./fields.ts";
import { findByNumber, toNumberKey } from "./identity.ts";
import { readRecord, writeRecord } from "./record-file.ts";

const mark = z.object({
  /** Identifies the student's record. */
  id: z.string(),
  number: z.string(),
  /** If this is null, `status` gives the reason. A teacher's record without points withdraws the entered mark. */
  points: z.number().nullable(),
  maxPoints: z.number(),
  status: z.string(),
  /** What was graded: the class's files or a folder. `teacher` means that the mark was entered by hand. */
  source: z.enum(["class", "folder", "teacher"]),
  /** The digest of the marked files, or null if there were none. */
  version: digest.nullable(),
  atMs: time,
  /** Versions that arrived after this time were not considered. */
  untilMs: time,
});
export type Mark = z.infer<typeof mark>;

const marksFile = z.object({ marks: z.array(mark) });

/** Adds marks for a lab, and returns all that count now. Throws SL-CLASS-DAMAGED. */
export async function saveMarks(
  runtime: Runtime,
  store: ClassStore,
  { lab, ...origin }: Pick<Mark, "source" | "untilMs"> & { readonly lab: string },
  results: readonly Pick<Mark, "number" | "points" | "maxPoints" | "status" | "version">[],
): Promise<Mark[]> {
  const atMs = runtime.clock.nowMs();
  const added = store.rows.flatMap(({ id, number }) => {
    const result = findByNumber(results, number);
    return result === undefined ? [] : mark.parse({ ...result, ...origin, id, atMs });
  });
  const path = `${store.folder}/marks/${lab}.json`;
  const marks = [...((await readRecord(runtime, path, marksFile))?.marks ?? []), ...added];
  await writeRecord(runtime, path, { marks });
  return selectCurrent(store, marks);
}

/** Returns the marks that count, keyed by lab id. Throws SL-CLASS-DAMAGED. */
export async function readMarks(runtime: Runtime, store: ClassStore): Promise<Map<string, Mark[]>> {
  const all = new Map<string, Mark[]>();
  for (const name of await listFolderIfExists(runtime.fs, `${store.folder}/marks`)) {
    const file = name.endsWith(".json") ? await readRecord(runtime, `${store.folder}/marks/${name}`, marksFile) : null;
    if (file !== null) all.set(name.replace(/\.json$/, ""), selectCurrent(store, file.marks));
  }
  return all;
}

/** Omits the students whom the teacher has removed. Students cannot shed a mark by removing themselves. */
function selectCurrent({ removals }: ClassStore, marks: readonly Mark[]): Mark[] {
  const removed = new Set(removals.flatMap(({ student, from }) => (from === null ? student.id : [])));
  const valid = marks.filter(({ id }) => !removed.has(id));
  return [...Map.groupBy(valid, ({ number }) => toNumberKey(number)).values()].flatMap((own) => {
    const entered = own.findLast(({ source }) => source === "teacher");
    if (entered?.points != null) return entered;
    const graded = own.filter(({ source }) => source !== "teacher");
    return graded.length === 0 ? [] : graded.reduce((old, next) => (replaces(next, old) ? next : old));
  });
}

function replaces(next: Mark, old: Mark): boolean {
  if (old.points === null) return old.source === "class" || next.status !== "missing";
  if (next.status === "unfinished") return false;
  // The marked files still deserve their points if they cannot be run now, or are in a record that was given up.
  if (next.status === "unreadable" && next.version === old.version) return false;
  if (next.status === "missing" && next.id !== old.id) return false;
  // A student who has handed in a folder often has only a first attempt in the class.
  if (old.source === "folder" && next.source === "class")
    return (next.points ?? 0) / next.maxPoints > old.points / old.maxPoints;
  return true;
}
