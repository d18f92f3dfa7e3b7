/** Creates a new lab for a teacher by copying a template and giving it a new id. */
import { decodeText, must } from "../../platform/base/index.ts";
import { basename, resolve } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { idPattern, requireTeacherCopy } from "../lab-engine/index.ts";
import { readFolder, writeFolder } from "./file-tree.ts";

/**
 * Returns the lab's id, which is derived from the folder name and is not in `takenIds`. The first template is copied
 * completely; the others contribute only their input files. Throws SL-LAB-STUDENT-COPY.
 */
export async function createLab(
  fs: FileSystem,
  [template = "", ...further]: readonly string[],
  folder: string,
  takenIds: readonly string[],
): Promise<string> {
  const words =
    basename(resolve(folder))
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  const candidates = [words, ["homework", ...words], ["homework"]].map((each) => each.join("-"));
  const base = candidates.find((each) => idPattern.test(`${each}-99`) && each !== "") ?? "homework";
  let id = base;
  for (let count = 2; takenIds.includes(id); count++) id = `${base}-${count}`;
  await requireTeacherCopy(fs, template);
  // Do not copy the expected results, which become wrong as soon as the teacher changes the task.
  const files = new Map(await readFolder(fs, template, (path) => path !== "expected"));
  for (const other of further)
    for (const [path, bytes] of await readFolder(fs, other, (each) => /^(inputs|hidden)\b/.test(each)))
      files.set(path, bytes);
  const yaml = decodeText(must(files.get("lab.yaml"), "lab.yaml"), "lab.yaml");
  files.set("lab.yaml", Buffer.from(yaml.replace(/^id: \S+/m, `id: ${id}`)));
  await writeFolder(fs, files, folder);
  return id;
}
