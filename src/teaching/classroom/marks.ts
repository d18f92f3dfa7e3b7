/** Connects a class with `grade`: lists what the students have handed in, and stores their marks. */
import * as z from "zod";
import { listFolderIfExists, type Runtime } from "../../runtime/index.ts";
import { type ClassStore, getWorkPath } from "./class-store.ts";
import { findByNumber } from "./identity.ts";
import { readRecord, writeRecord } from "./record-file.ts";

const labMarks = z.object({
  maxPoints: z.number(),
  /** `id` identifies the student's record. If `points` is null, `status` gives the reason. */
  marks: z.array(
    z.object({
      id: z.string(),
      number: z.string(),
      points: z.number().nullable(),
      status: z.string(),
      isFromFolder: z.boolean().optional(),
    }),
  ),
});
export type LabMarks = z.infer<typeof labMarks>;

/** Returns each student's last version up to `untilMs`, and the earlier ones, with paths in the class's folder. */
export function listHandIns(store: ClassStore, lab: string, untilMs = Number.POSITIVE_INFINITY) {
  return store.rows.map(({ id, number, name, receipts }) => {
    const versions = receipts
      .filter((each) => each.lab === lab && each.atMs <= untilMs)
      .map(({ digest }) => ({ entry: getWorkPath(id, digest), name: `${number}.zip` }))
      .reverse();
    return {
      student: number,
      rosterEntry: { number, name, siteId: findByNumber(store.info.roster ?? [], number)?.siteId ?? "" },
      parts: versions.slice(0, 1),
      earlier: versions.slice(1),
    };
  });
}

/**
 * Saves the marks for a lab. Students who are not in `graded` keep their earlier marks, unless the lab's maximum has
 * changed. A mark from grading a folder is also kept if the class's copy of that work is missing or cannot be graded.
 */
export async function saveMarks(
  runtime: Runtime,
  store: ClassStore,
  lab: string,
  maxPoints: number,
  graded: readonly Omit<LabMarks["marks"][number], "id">[],
): Promise<void> {
  const before = (await readMarks(runtime, store)).get(lab);
  const earlier = before?.maxPoints === maxPoints ? before.marks : [];
  const marks = store.rows.flatMap(({ id, number }) => {
    const old = findByNumber(earlier, number);
    const latest = findByNumber(graded, number) ?? old;
    const mark = old?.isFromFolder && !latest?.isFromFolder && latest?.points === null ? old : latest;
    return mark === undefined ? [] : [{ ...mark, id }];
  });
  await writeRecord(runtime, `${store.folder}/marks/${lab}.json`, { maxPoints, marks });
}

/** Returns the marks, keyed by lab id. Omits students whom the teacher has removed. */
export async function readMarks(runtime: Runtime, store: ClassStore): Promise<Map<string, LabMarks>> {
  const all = new Map<string, LabMarks>();
  for (const name of await listFolderIfExists(runtime.fs, `${store.folder}/marks`)) {
    const lab = name.endsWith(".json") ? await readRecord(runtime, `${store.folder}/marks/${name}`, labMarks) : null;
    if (lab !== null)
      all.set(name.replace(/\.json$/, ""), { ...lab, marks: lab.marks.filter(({ id }) => !store.isRemoved(id)) });
  }
  return all;
}
