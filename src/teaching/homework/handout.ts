/** Packs the students' copy of a lab into a zip, and unpacks it on their machines. */

import { createHash } from "node:crypto";
import { getExpectedPath, isForStudents } from "../../../provision/bundle/student-files.ts";
import { decodeText, must } from "../../platform/base/index.ts";
import { join, relative } from "../../platform/base/paths.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import {
  definitionError,
  idPattern,
  isBuiltIn,
  type Lab,
  listStudentPaths,
  listVariants,
  readMainText,
} from "../lab-engine/index.ts";
import { filesError, readFolder, readZip, selectSubtree, writeFolder } from "./file-tree.ts";
import { readHomework, readInputs } from "./homework-file.ts";
import { loadExpected } from "./homework-lab.ts";
import { requireUsableCopy } from "./usable-copy.ts";

export interface Handout {
  readonly title: string;
  /** The paths of its files. */
  readonly paths: readonly string[];
  /** The zip contains one folder, named after the lab's id. The same lab always produces the same bytes. */
  readonly zip: Uint8Array;
}

/**
 * Packs the students' copy, and runs the solution to add the expected results for `inputs/`. Throws SL-LAB-FILES and
 * SL-GRADE-SOLUTION, and SL-LAB-DEFINITION if students could not start the copy.
 */
export async function packHandout(runtime: Runtime, lab: Lab): Promise<Handout> {
  const { id, folder } = lab;
  if (isBuiltIn(lab))
    throw definitionError(id, {
      en: "students already have this built-in lab; to hand out your own version, copy its folder and change its id",
      zh: "学生已经有这个内置实验；要发放你自己的版本，请复制它的文件夹并修改 id",
    });
  const { fs } = runtime;
  const listed = listVariants(lab)
    .flatMap(listStudentPaths)
    .map((path) => relative(folder, join(folder, path)));
  const files = new Map(await readFolder(fs, folder, (path) => isForStudents(path, listed)));
  const homework = await readHomework(fs, folder);
  if (homework !== null) {
    const solved = await loadExpected(runtime, homework, await readInputs(fs, homework, "inputs"));
    for (const [input, result] of solved.expected) files.set(getExpectedPath(input), Buffer.from(formatResult(result)));
    // Write the inferred `key` into lab.yaml, because the students' copy has no solution to infer it from.
    const { key } = solved.homework;
    if (key !== homework.key)
      files.set(
        "lab.yaml",
        Buffer.from(`${decodeText(must(files.get("lab.yaml"), "lab.yaml"), "lab.yaml")}\nkey: ${key}\n`),
      );
  }
  await requireUsableCopy(runtime, lab, files);
  const { zip } = await import("../../platform/base/zip.ts");
  const { title } = await readMainText(fs, folder);
  return {
    title,
    paths: [...files.keys()],
    zip: zip(new Map([...files].map(([path, bytes]) => [`${id}/${path}`, bytes]))),
  };
}

/**
 * Unpacks a handout below `home`, and returns its folder. Each version of a lab gets a separate folder. `name` appears
 * in error messages. Throws SL-LAB-FILES.
 */
export async function unpackHandout({ fs }: Runtime, zip: Uint8Array, name: string, home: string): Promise<string> {
  const all = readZip(zip, name);
  const [id = ""] = ([...all.keys()].find((path) => /^[^/]+\/lab\.(yaml|ts)$/.test(path)) ?? "").split("/");
  if (!idPattern.test(id))
    throw filesError(name, {
      en: "it was not created by `storm-lab lab export`",
      zh: "该文件不是由 `storm-lab lab export` 生成的",
    });
  const folder = getHandoutFolder(home, id, createHash("sha256").update(zip).digest("hex"));
  await writeFolder(fs, selectSubtree(all, `${id}/`), folder);
  return folder;
}

/** Returns the folder for one version of a handout. `digest` is the hexadecimal SHA-256 of its zip. */
export function getHandoutFolder(home: string, id: string, digest: string): string {
  return join(home, "received", `${id}-${digest.slice(0, 16)}`);
}

/** Formats a list with one entry per line, since students read the file. */
function formatResult(result: ResultValue): string {
  if (!Array.isArray(result)) return `${JSON.stringify(result, null, 2)}\n`;
  return `[\n${result.map((item) => `  ${JSON.stringify(item)}`).join(",\n")}\n]\n`;
}
