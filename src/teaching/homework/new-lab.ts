/** Writes a teacher's new lab: a copy of a lab that works, with an id of its own. */
import { basename, resolve } from "../../platform/base/paths.ts";
import type { FileSystem } from "../../runtime/index.ts";
import { readFolder, writeFolder } from "./file-tree.ts";
import { idPattern } from "./homework-file.ts";

/**
 * Returns the lab's id, which comes from the folder's name and is none of `takenIds`.
 * Further templates give only their inputs.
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
  const files = new Map(await readFolder(fs, template));
  for (const other of further)
    for (const [path, bytes] of await readFolder(fs, other, (each) => /^(inputs|hidden)\b/.test(each)))
      files.set(path, bytes);
  const yaml = new TextDecoder().decode(files.get("lab.yaml"));
  files.set("lab.yaml", Buffer.from(yaml.replace(/^id: \S+/m, `id: ${id}`)));
  await writeFolder(fs, files, folder);
  return id;
}
