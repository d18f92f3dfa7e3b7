/** The output folder of `grade`. Each judgement is saved immediately, so an interrupted run can resume. */
import { createHash } from "node:crypto";
import { exitCodes, quoteTypedArg, type StormLabError } from "../../../platform/base/index.ts";
import { join } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { type FileSystem, listFolderIfExists, readTextIfExists, replaceFile } from "../../../runtime/index.ts";
import type { Judgement } from "../judge.ts";
import { gradeFolderError } from "./errors.ts";
import type { Grade } from "./grade.ts";
import { type PageContext, renderCsv, renderStudentPage, renderTablePage } from "./grade-pages.ts";

const stateFolder = ".storm-lab";

export class GradeFolder {
  readonly #fs: FileSystem;
  readonly #path: string;

  private constructor(fs: FileSystem, path: string) {
    this.#fs = fs;
    this.#path = path;
  }

  /**
   * Opens the output folder, which must be new, empty, or contain grades of the same lab, and closes it to other
   * accounts. Throws SL-GRADE-FOLDER.
   */
  static async open(fs: FileSystem, path: string, labId: string): Promise<GradeFolder> {
    const marker = join(path, stateFolder, "lab");
    const isFile = ((await fs.stat(path))?.kind ?? "directory") !== "directory";
    const isUsed = isFile || (await listFolderIfExists(fs, path)).some((name) => !name.startsWith("."));
    if (isFile || (isUsed && (await readTextIfExists(fs, marker)) !== labId)) throw usedFolderError(path, labId);
    await fs.makeDirectory(join(path, stateFolder));
    // Best effort: a FAT drive has no permissions, and only its owner can close a shared folder. New files are private.
    await fs.setMode?.(path, 0o700).catch(() => {});
    await replaceFile(fs, marker, Buffer.from(labId));
    return new GradeFolder(fs, path);
  }

  /** Returns the judgement that was saved under this key, or null. */
  async load(key: string): Promise<Judgement | null> {
    const text = await readTextIfExists(this.#fs, this.#getStatePath(key));
    return text === null ? null : (JSON.parse(text) as Judgement);
  }

  save(key: string, judgement: Judgement): Promise<void> {
    return replaceFile(this.#fs, this.#getStatePath(key), Buffer.from(JSON.stringify(judgement)));
  }

  /** Writes the tables and the pages. If the teacher has edited grades.csv, renames it and returns its new path. */
  async write(context: PageContext, grades: readonly Grade[], isolation: Text): Promise<string | null> {
    const fs = this.#fs;
    const students = join(this.#path, "students");
    const graded = grades.filter(({ judgement }) => judgement !== null);
    await fs.makeDirectory(students);
    // Remove the old pages, since their submissions may have been replaced or removed.
    const listPath = this.#getStatePath("pages");
    for (const student of JSON.parse((await readTextIfExists(fs, listPath)) ?? "[]") as string[])
      await fs.remove(join(students, `${student}.html`));
    await replaceFile(fs, listPath, Buffer.from(JSON.stringify(graded.map(({ student }) => student))));
    for (const grade of graded)
      await fs.writeFile(join(students, `${grade.student}.html`), Buffer.from(renderStudentPage(context, grade)));
    await replaceFile(fs, join(this.#path, "index.html"), Buffer.from(renderTablePage(context, grades, isolation)));
    const kept = await this.#keepEditedTable();
    const table = Buffer.from(renderCsv(context, grades));
    await replaceFile(fs, join(this.#path, stateFolder, "grades.csv"), table);
    await replaceFile(fs, join(this.#path, "grades.csv"), table);
    return kept;
  }

  async #keepEditedTable(): Promise<string | null> {
    const path = join(this.#path, "grades.csv");
    const table = await readTextIfExists(this.#fs, path);
    if (table === null || table === (await readTextIfExists(this.#fs, join(this.#path, stateFolder, "grades.csv"))))
      return null;
    const names = await this.#fs.list(this.#path);
    let name = "grades-edited.csv";
    for (let count = 2; names.includes(name); count++) name = `grades-edited-${count}.csv`;
    await this.#fs.rename(path, join(this.#path, name));
    return join(this.#path, name);
  }

  #getStatePath(key: string): string {
    return join(this.#path, stateFolder, `${createHash("sha256").update(key).digest("hex").slice(0, 32)}.json`);
  }
}

function usedFolderError(path: string, labId: string): StormLabError {
  const option = `--to ${quoteTypedArg(`${path}-${labId}`)}`;
  return gradeFolderError({
    what: {
      en: `${path} contains files other than the grades for ${labId}`,
      zh: `${path} 里有 ${labId} 的成绩以外的文件`,
    },
    why: { en: "storm-lab does not overwrite your files", zh: "storm-lab 不会覆盖你的文件" },
    hint: { en: `run the command again with ${option}`, zh: `请加上 ${option} 重新运行命令` },
    exitCode: exitCodes.conflict,
  });
}
