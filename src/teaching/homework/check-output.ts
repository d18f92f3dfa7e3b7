/** Parses the output of `storm-lab check --output json`. It is untrusted, since student code ran in that process. */
import * as z from "zod";
import { escapeControls, findErrorJson, type StormLabError, truncateText } from "../../platform/base/index.ts";
import { localize, type Text } from "../../platform/i18n/index.ts";
import type { RecordedRun } from "../lab-engine/index.ts";
import type { Run } from "../lab-engine/parts/index.ts";
import type { CheckReport, Finding } from "../topology-check/index.ts";
import { type ExceededLimit, type LimitedRun, type Limits, outputMbMax, processesMax } from "./limited-run.ts";

/** The part of a `CheckReport` that homework is judged by. */
export interface JudgedReport extends Pick<CheckReport, "notes" | "control"> {
  readonly compared: readonly Pick<CheckReport["compared"][number], "key" | "dependsOn">[];
  readonly outcome: Pick<CheckReport["outcome"], "published" | "tuples" | "fields" | "initial" | "state">;
  readonly components?: CheckReport["components"];
  readonly properties: readonly (Omit<CheckReport["properties"][number], "findings"> & {
    readonly findings: readonly (Pick<Finding, "sentence" | "seed"> & {
      readonly cause: string;
      readonly run: Run | null;
    })[];
  })[];
}

/**
 * Why there is no report. `files`: the submission could not be read or started.
 * `error`: the topology does not load, or throws.
 */
export interface Failure {
  readonly kind: "files" | "error" | ExceededLimit;
  readonly sentence: Text;
  /** The whole error, or the last lines of standard error. */
  readonly output: readonly string[];
}

/** Errors that leave a submission ungraded instead of giving it 0 points: a missing main class, library or JDK. */
const notStartedCodes = /^SL-(JAR|JAR-CLASS|JAR-JAVA|JAR-ARTIFACTS|JAVA-SUPPORT|MAVEN-FILE|APACHE-[A-Z]+)$/;
const lineLengthMax = 600;
/** Maximum rows in the diagram of a failing run. A longer diagram is dropped. */
const rowsMax = 1000;

const line = z.string().transform(shorten);
const text = z.object({ en: line, zh: line });
const label = z.union([line, text]);
const printed = z.array(line).max(rowsMax).exactOptional();
const run = z.object({
  processes: z.array(line).max(20),
  rows: z
    .array(
      z.union([
        z.object({
          kind: z.enum(["message", "lost"]),
          from: line,
          to: line,
          text: label,
          sent: z.number().exactOptional(),
          printed,
        }),
        z.object({ kind: z.enum(["note", "death", "start"]), at: line, text: label, printed }),
      ]),
    )
    .max(rowsMax),
  broken: z.object({ promise: line, at: line, sentence: text }),
});
const values = z.record(z.string(), z.json());
/** Validates the graph of a run. */
export const componentsSchema: z.ZodType<RecordedRun["components"]> = z.array(
  z.object({
    id: z.string(),
    kind: z.enum(["spout", "bolt"]),
    tasks: z.number(),
    executors: z.number().exactOptional(),
    inputs: z.array(z.object({ source: z.string(), stream: z.string(), grouping: z.string() })),
  }),
);

const reportSchema: z.ZodType<JudgedReport> = z.object({
  notes: z.array(text),
  compared: z.array(
    z.object({ key: z.int().min(0).exactOptional(), dependsOn: z.enum(["order", "time"]).exactOptional() }),
  ),
  outcome: z.object({
    published: values,
    tuples: z.record(z.string(), z.array(z.array(z.json()))),
    fields: values,
    initial: z.object({ published: values, fields: values }),
    state: z.json().exactOptional(),
  }),
  control: z.object({ messages: z.number(), changedValues: z.number().exactOptional() }).exactOptional(),
  components: componentsSchema.exactOptional(),
  properties: z.array(
    z.object({
      name: z.enum(["same-in-parallel", "acked-or-failed", "nothing-lost", "nothing-twice"]),
      verdict: z.enum(["holds", "fails", "unknown"]),
      runs: z.number(),
      reason: text.nullable(),
      findings: z.array(z.object({ cause: line, sentence: text, seed: z.number(), run: run.nullable().catch(null) })),
    }),
  ),
});

/** Matches an error about a missing file in `inputs/`. That folder exists for the student, but not during grading. */
const missingInput = /(NoSuchFileException|FileNotFoundException|ENOENT)\b.*\binputs[/\\]/;
const hardCodedInput: Text = {
  en: "The program opens a hard-coded path in the inputs folder, but it must read the file given as its first argument.",
  zh: "程序打开了 inputs 文件夹中的硬编码路径，但应读取第一个参数指定的文件。",
};

export function parseCheckOutput({ exceeded, stdout, stderr }: LimitedRun, limits: Limits): JudgedReport | Failure {
  const limit = exceeded ?? (stderr.some((each) => each.includes("heap out of memory")) ? "memory" : null);
  if (limit !== null) return { kind: limit, sentence: describeLimit(limit, limits), output: [] };
  const report = parseReport(stdout);
  if (report !== null) return report;
  const error = findErrorJson(stderr);
  if (error === null) {
    const sentence = { en: "The check exited without producing a report.", zh: "检查已结束，但未生成报告。" };
    return { kind: "error", sentence, output: stderr.map(shorten) };
  }
  if (error.code === "SL-JAR-ARTIFACTS") return describeMissingLibrary(shorten(error.details?.packages ?? "pom.xml"));
  const what = shorten(`${error.code} ${error.message}`);
  if (missingInput.test(error.message)) return { kind: "error", sentence: hardCodedInput, output: [what] };
  const why = shorten(error.why);
  const rest = [...error.hints.map((hint) => hint.text), ...error.trace].map(shorten);
  const kind = toFailureKind(error.code);
  return { kind, sentence: { en: `${what}: ${why}`, zh: `${what}：${why}` }, output: [what, why, ...rest] };
}

/** Maven cannot download libraries in the sandbox. */
function describeMissingLibrary(names: string): Failure {
  const sentence = {
    en: `The code needs a library that cannot be downloaded here (${names}). Put its jar in a lib folder next to pom.xml.`,
    zh: `代码需要一个在这里无法下载的库（${names}）：请把它的 jar 放进 pom.xml 旁边的 lib 文件夹。`,
  };
  return { kind: "files", sentence, output: [] };
}

function toFailureKind(code: string): Failure["kind"] {
  if (code === "SL-CHECK-UNFINISHED") return "unfinished";
  return notStartedCodes.test(code) ? "files" : "error";
}

/** Returns true if the check did not finish. Such a result is never cached. */
export function isUnfinished(report: JudgedReport | Failure | null): boolean {
  return report !== null && "kind" in report && report.kind === "unfinished";
}

/** Returns what happened and why, as one line. */
export function describeErrorAndCause({ messages: { what, why } }: StormLabError): Text {
  return {
    en: escapeControls(`${localize("en", what)}: ${localize("en", why)}`),
    zh: escapeControls(`${localize("zh", what)}：${localize("zh", why)}`),
  };
}

/** Parses the report from the last line of output. A very long line arrives in pieces, which are joined first. */
function parseReport(stdout: readonly string[]): JudgedReport | null {
  const start = stdout.findLastIndex((each) => /^\{("(v|type|topology)":|$)/.test(each));
  try {
    return reportSchema.parse(JSON.parse(stdout.slice(Math.max(0, start)).join("")));
  } catch {
    return null;
  }
}

function describeLimit(limit: ExceededLimit, { timeoutSecs, memoryMb }: Limits): Text {
  return {
    time: {
      en: `The check did not finish within ${timeoutSecs} s of CPU time. Look for an infinite loop.`,
      zh: `检查在 ${timeoutSecs} 秒 CPU 时间内未结束。请检查是否有死循环。`,
    },
    unfinished: {
      en: "The check did not finish in time. This machine may be too busy; this does not mean that the code is wrong.",
      zh: "检查没有按时完成。本机可能太忙；这不代表代码有错。",
    },
    memory: {
      en: `The code used more than ${memoryMb} MB of memory. Look for an infinite loop that stores or prints data.`,
      zh: `代码占用的内存超过 ${memoryMb} MB。请检查是否有不断保存或输出数据的死循环。`,
    },
    output: { en: `The code printed more than ${outputMbMax} MB.`, zh: `代码的输出超过 ${outputMbMax} MB。` },
    processes: {
      en: `The code started more than ${processesMax} processes.`,
      zh: `代码启动了超过 ${processesMax} 个进程。`,
    },
  }[limit];
}

function shorten(value: string): string {
  return escapeControls(truncateText(value, lineLengthMax));
}
