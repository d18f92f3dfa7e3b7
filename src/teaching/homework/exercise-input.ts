/** Generates the input of a graded lab's exercise. Students have no solution, so the generator states the result. */
import * as z from "zod";
import { join } from "../../platform/base/paths.ts";
import type { ResultValue } from "../../storm/results/values.ts";
import {
  createInputRandom,
  definitionError,
  deriveSeed,
  type FolderCheckContext,
  useLabModule,
  writeGeneratedInput,
} from "../lab-engine/index.ts";
import type { FileTree } from "./file-tree.ts";
import type { Homework } from "./homework-file.ts";

/** If a lab's folder has this file, its last check is an exercise. */
export const exerciseFile = "checks/exercise.ts";

const caseSchema = z.object({ lines: z.array(z.string()), result: z.json() });

/** Returns the input and its right result, by the input's path in the student's folder. Throws SL-LAB-DEFINITION. */
export async function generateExerciseInput(
  context: FolderCheckContext,
  homework: Homework,
): Promise<{ readonly inputs: FileTree; readonly expected: ReadonlyMap<string, ResultValue> }> {
  const generator = join(homework.folder, exerciseFile);
  const seed = await deriveSeed(context);
  const { data } = await useLabModule(generator, ({ generate }) =>
    caseSchema.safeParse(typeof generate === "function" ? generate(createInputRandom(seed)) : null),
  );
  if (data === undefined)
    throw definitionError(generator, {
      en: `it must export a \`generate\` function that returns { lines, result }: a list of lines and their expected \
result as plain JSON data`,
      zh: "该文件必须导出 generate 函数并返回 { lines, result }：文本行列表，以及用普通 JSON 数据表示的正确结果",
    });
  const path = await writeGeneratedInput(context, seed, data.lines);
  const bytes = await context.runtime.fs.readFile(join(context.folder, path));
  return { inputs: new Map([[path, bytes]]), expected: new Map([[path, data.result]]) };
}
