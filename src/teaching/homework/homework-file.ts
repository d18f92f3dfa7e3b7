/**
 * Reads a lab that is defined without code: its `lab.yaml`, its inputs and its `mistakes.yaml`. docs/homework.md
 * describes them.
 */
import * as z from "zod";
import { decodeDamagedText, findNearest } from "../../platform/base/index.ts";
import { join } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { type FileSystem, readUserTextIfExists } from "../../runtime/index.ts";
import { parseYaml } from "../../storm/conf/index.ts";
import {
  definitionError,
  idPattern,
  type LabDefinition,
  requireTeacherCopy,
  useLabModule,
} from "../lab-engine/index.ts";
import { type FileTree, readFolder } from "./file-tree.ts";
import { generateInputs } from "./generated-inputs.ts";

/** The checks that a lab can require, from the weakest to the strongest. */
const checkNames = ["result", "replay", "at-least-once", "exactly-once"] as const;
export type CheckName = (typeof checkNames)[number];

/** A homework task: for given inputs, the student's topology must produce a given result with a given guarantee. */
export interface Homework {
  /** The absolute path of the lab's folder. */
  readonly folder: string;
  readonly id: string;
  readonly minutes: number;
  readonly reading?: NonNullable<LabDefinition["reading"]>;
  /** The student's topology file. Null means that only Java is accepted. */
  readonly topology: string | null;
  /** The Java class with `main`. Null means that Java is not accepted. */
  readonly mainClass: string | null;
  /** The result to grade: a name that the topology publishes, or the id of a terminal bolt. */
  readonly result: string;
  /**
   * The number of leading fields that form the key of the result's tuples. Only the last tuple for each key counts.
   * "none" means that every tuple counts. Null means that lab.yaml does not set it, so it is inferred from the
   * solution's output.
   */
  readonly key: number | "none" | null;
  /**
   * The number of runs with random faults for each input, in addition to the runs with targeted faults. Null means the
   * default for the topology's language.
   */
  readonly seeds: number | null;
  /** The checks with their points, in the order of `checkNames`. */
  readonly checks: readonly { readonly name: CheckName; readonly points: number }[];
}

const homeworkShape = {
  id: z.string().regex(idPattern),
  minutes: z.int().positive().default(60),
  reading: z.strictObject({ chapter: z.string(), source: z.string() }).optional(),
  topology: z
    .string()
    .regex(/^(\w[\w.-]*\/)*\w[\w.-]*$/)
    .optional(),
  class: z
    .string()
    .regex(/^[\w$]+(\.[\w$]+)*$/)
    .optional(),
  result: z.string().min(1),
  key: z.union([z.int().min(0).max(100), z.literal("none")]).optional(),
  seeds: z.int().min(0).max(100_000).optional(),
  checks: z
    .partialRecord(z.enum(checkNames), z.number().nonnegative())
    .refine((checks) => Object.keys(checks).length > 0),
};

const expectedValues: Readonly<Record<string, Text>> = {
  id: { en: "lowercase letters, digits and -, starting with a letter", zh: "小写字母、数字和 -，以字母开头" },
  minutes: { en: "a positive integer", zh: "大于 0 的整数" },
  reading: {
    en: "a chapter of the book and a source file, as in labs 13 to 15",
    zh: "书中的一章（chapter）和一个源文件（source），参见实验 13 到 15",
  },
  topology: { en: "a file in the student's folder, such as topology.ts", zh: "学生文件夹里的文件，比如 topology.ts" },
  class: { en: "a Java class, such as org.example.Main", zh: "Java 类名，比如 org.example.Main" },
  result: { en: "a published name, or the id of a final bolt", zh: "发布的名字，或最后一个 bolt 的 id" },
  key: {
    en: "the number of leading fields that form the key, such as 1, or none",
    zh: "构成 key 的前几个字段的个数（比如 1），或 none",
  },
  seeds: { en: "an integer from 0 to 100000", zh: "0 到 100000 的整数" },
  checks: {
    en: `the points for one or more of ${checkNames.join(", ")}`,
    zh: `${checkNames.join("、")} 中一项或几项的分数`,
  },
};

const mistakesSchema = z.partialRecord(
  z.enum(checkNames),
  z.array(
    z.strictObject({
      name: z.string(),
      edit: z.string(),
      from: z.string(),
      to: z.string(),
      fails: z.union([
        z.string(),
        z.strictObject({ reason: z.string(), values: z.array(z.union([z.string(), z.number()])).default([]) }),
      ]),
      hidden: z.boolean().default(false),
    }),
  ),
);

/** Returns null if the folder has no `lab.yaml`. Throws SL-LAB-DEFINITION. */
export async function readHomework(fs: FileSystem, folder: string): Promise<Homework | null> {
  const path = join(folder, "lab.yaml");
  const yaml = await readYaml(fs, path);
  if (yaml === null) return null;
  const parsed = z.strictObject(homeworkShape).safeParse(yaml.value ?? {});
  if (!parsed.success) {
    // A misspelled key causes two issues, an unknown key and a missing one. The unknown key is more helpful.
    const unknown = parsed.error.issues.find((issue) => issue.code === "unrecognized_keys" && issue.path.length === 0);
    const key = String(
      (unknown?.code === "unrecognized_keys" ? unknown.keys : parsed.error.issues[0]?.path)?.[0] ?? "id",
    );
    throw definitionError(`${path}:${yaml.locate([key]).line}`, describeKey(key));
  }
  const {
    id,
    minutes,
    reading,
    topology = null,
    class: mainClass = null,
    result,
    key = null,
    seeds = null,
    checks,
  } = parsed.data;
  if (topology === null && mainClass === null) throw definitionError(path, describeKey("topology"));
  if (checks.replay !== undefined && (checks["at-least-once"] ?? checks["exactly-once"]) !== undefined)
    throw definitionError(`${path}:${yaml.locate(["checks", "replay"]).line}`, {
      en: "at-least-once and exactly-once already include the replay check, so a lab cannot have both; remove one",
      zh: "at-least-once 和 exactly-once 已经包含了 replay 这项检查，不能同时使用；请去掉一项",
    });
  const listed = checkNames.flatMap((name) => (checks[name] === undefined ? [] : [{ name, points: checks[name] }]));
  return { folder, id, minutes, topology, mainClass, result, key, seeds, checks: listed, ...(reading && { reading }) };
}

/** Returns the deliberate mistakes that each check must detect, as edits of the solution. Throws SL-LAB-DEFINITION. */
export async function readMistakes(fs: FileSystem, folder: string): Promise<z.infer<typeof mistakesSchema>> {
  const path = join(folder, "mistakes.yaml");
  const yaml = await readYaml(fs, path);
  const parsed = mistakesSchema.safeParse(yaml?.value ?? {});
  if (parsed.success) return parsed.data;
  const line = yaml?.locate((parsed.error.issues[0]?.path ?? []).filter((part) => typeof part !== "symbol")).line;
  throw definitionError(`${path}:${line}`, {
    en: "each key must be a check with a list of mistakes; each mistake requires name, edit, from, to and fails, and may have hidden",
    zh: "每个键必须是一项检查，值是错误做法的列表；每种做法有 name、edit、from、to 和 fails，还可以有 hidden",
  });
}

/**
 * Returns the files of `inputs/` or `hidden/`. Each is the input of one check. A `.ts` file in `hidden/` is a
 * generator: it runs in this process, and is replaced by its inputs.
 * Throws SL-LAB-DEFINITION or SL-LAB-STUDENT-COPY if there is none.
 */
export async function readInputs(fs: FileSystem, { folder }: Homework, kind: "inputs" | "hidden"): Promise<FileTree> {
  const files = await readFolder(fs, join(folder, kind), (path) => !path.includes("/"));
  const inputs = new Map(Array.from(files, ([name, bytes]) => [name, toCleanInput(bytes)]));
  if (inputs.size > 0) return kind === "hidden" ? runGenerators(join(folder, kind), inputs) : inputs;
  if (kind === "hidden") await requireTeacherCopy(fs, folder);
  throw definitionError(join(folder, kind), {
    en: "this folder must contain at least one input file",
    zh: "该文件夹中至少要有一个输入文件",
  });
}

/** Returns the starter's files, overlaid with the solution's. Throws SL-LAB-DEFINITION if there is no solution. */
export async function readSolution(fs: FileSystem, { folder }: Homework): Promise<FileTree> {
  const solution = await readFolder(fs, join(folder, "solution"));
  if (solution.size > 0) return new Map([...(await readFolder(fs, join(folder, "starter"))), ...solution]);
  throw definitionError(join(folder, "solution"), {
    en: "this folder must contain your solution, which produces the expected results; the student copy of a lab does not include it",
    zh: "该文件夹中必须有参考答案，用于生成预期结果；学生版实验不包含参考答案",
  });
}

async function runGenerators(folder: string, files: FileTree): Promise<FileTree> {
  const inputs = new Map([...files].filter(([name]) => !name.endsWith(".ts")));
  for (const name of [...files.keys()].filter((each) => !inputs.has(each))) {
    const path = join(folder, name);
    const generated = await useLabModule(path, (exports) => generateInputs(name.slice(0, -".ts".length), exports));
    if (generated === null)
      throw definitionError(path, {
        en: "it must export `seeds` (a list of integers) and a `generate` function that returns a list of lines",
        zh: "该文件必须导出整数列表 seeds，以及返回文本行列表的 generate 函数",
      });
    for (const [input, text] of generated) {
      if (inputs.has(input))
        throw definitionError(path, {
          en: `it generates ${input}, but a file with that name already exists`,
          zh: `该文件会生成 ${input}，但已存在同名文件`,
        });
      inputs.set(input, Buffer.from(text));
    }
  }
  return inputs;
}

/** Returns a text as UTF-8 with LF, so that no student loses points for the teacher's editor. Other bytes stay. */
function toCleanInput(bytes: Uint8Array): Uint8Array {
  const text = decodeDamagedText(bytes);
  return text.includes("\0") || text.includes("\uFFFD") ? bytes : Buffer.from(text.replaceAll("\r\n", "\n"));
}

async function readYaml(fs: FileSystem, path: string) {
  const text = await readUserTextIfExists(fs, path);
  const yaml = text === null ? null : parseYaml(text, "1.2", path);
  const [fault] = yaml?.faults ?? [];
  if (fault === undefined) return yaml;
  throw definitionError(`${path}:${fault.line}`, { en: fault.message, zh: `YAML 有误：${fault.message}` });
}

function describeKey(key: string): Text {
  const value = Object.hasOwn(expectedValues, key) ? expectedValues[key] : undefined;
  if (value !== undefined) return { en: `${key} must be ${value.en}`, zh: `${key} 必须是：${value.zh}` };
  const known = findNearest(key, Object.keys(homeworkShape), 2) ?? Object.keys(homeworkShape).join(", ");
  return { en: `unknown key ${key}; did you mean ${known}?`, zh: `未知的键 ${key}；是否应为 ${known}？` };
}
