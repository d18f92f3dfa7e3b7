/** Runs a check, shows its progress, and prints its report. */
import {
  decodeText,
  escapeControls,
  exitCodes,
  formatProgramWords,
  splitInputLines,
} from "../../../../platform/base/index.ts";
import { join, resolve } from "../../../../platform/base/paths.ts";
import { createTranslator, wrapText } from "../../../../platform/i18n/index.ts";
import { getLabHome, type Runtime, readBytesIfExists } from "../../../../runtime/index.ts";
import { canLoadSql, formatEndpoint } from "../../../../services/index.ts";
import { parseOverrides } from "../../../../storm/conf/index.ts";
import { diagramColumns } from "../../../../teaching/lab-engine/parts/index.ts";
import {
  type CheckProgress,
  type CheckReport,
  checkFile,
  type FileCheckContext,
  parseCalls,
  writeDiagrams,
} from "../../../../teaching/topology-check/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { CommandInput } from "../../../define-command.ts";
import { getShellCommand } from "../../../shell.ts";
import { canPrompt, confirm } from "../../cluster/confirm.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { checkCommand } from "../check.ts";
import { isJavaProgram } from "../java-program.ts";
import { onlyForJavaError } from "../language-options.ts";
import { listSettingWords, type ProgramSettings, readProgramSettings } from "../program-options.ts";
import { resolveProgramPath } from "../program-path.ts";
import { renderReport } from "./report-text.ts";
import { type CheckTranslator, checkMessages } from "./texts.ts";

type Input = CommandInput<typeof checkCommand>;

const codes = { holds: exitCodes.done, fails: exitCodes.labNotMet, unknown: exitCodes.partlyDone } as const;
/** The interval between progress lines when the output is not a terminal. */
const plainLineMs = 10_000;

export async function runCheckCommand(context: CommandContext, input: Input): Promise<number> {
  const { globals, stdout, interrupted } = context;
  const t = createTranslator(checkMessages, globals.language);
  const runtime = context.openRuntime({ name: "check" });
  const startedMs = runtime.clock.monotonicMs();
  const file = await resolveProgramPath(input.args.file);
  const isJava = await isJavaProgram(file);
  const settings = readProgramSettings(checkCommand, input, file, isJava);
  const sqlService = settings.request.services.find(canLoadSql);
  if (!isJava && sqlService !== undefined)
    throw onlyForJavaError(input.options.sql.length > 0 ? "--sql" : `--with ${sqlService}`, file);
  const progress = new ProgressLine(context, runtime, t);
  const confirmOutside = async (outside: readonly string[]): Promise<boolean> => {
    progress.clear();
    if (!input.options.yes && !canPrompt(context)) return false;
    context.stderr.write(`${t("outside", { outside: escapeControls(outside.join(", ")) })}\n`);
    return input.options.yes || confirm(context, t("confirmContinue"));
  };
  let report: CheckReport;
  try {
    report = await check(
      context,
      runtime,
      progress,
      input,
      { file, isJava, settings },
      {
        signal: interrupted,
        onProgress: (each) => progress.show(each),
        confirmOutside,
      },
    );
  } catch (error) {
    if (interrupted.aborted) return exitCodes.interrupted;
    throw error;
  } finally {
    progress.clear();
  }
  const isText = globals.output === "text";
  const folder = input.options.svg ?? (isText ? join(getLabHome(), "check") : null);
  const diagramPaths =
    folder === null ? new Map() : await writeDiagrams(runtime.fs, resolve(folder), report, t.language);
  const seconds = (runtime.clock.monotonicMs() - startedMs) / 1000;
  const formatRepeat = (seed: number) => formatCommand(input, settings, seed);
  const presentLab = isText && report.verdict === "fails" ? await findPresentLab(runtime) : null;
  const shown = { t, seconds, formatRepeat, diagramPaths, presentLab, isRepeat: input.options.seed !== undefined };
  stdout.write(`${isText ? renderReport(context, report, shown).join("\n") : JSON.stringify(report)}\n`);
  return codes[report.verdict];
}

async function check(
  context: CommandContext,
  runtime: Runtime,
  progress: ProgressLine,
  { rest, options }: Input,
  { file, isJava, settings }: { file: string; isJava: boolean; settings: ProgramSettings },
  checkContext: FileCheckContext,
): Promise<CheckReport> {
  const { expect, result, key, kills, seeds, exhaustive, seed, tuples } = options;
  if (key !== undefined && result === undefined)
    throw badOptionError("--key", String(key), {
      en: "a number, used together with --result BOLT",
      zh: "数字，且需同时指定 --result BOLT",
    });
  const source = { file, args: rest };
  const lines = options.calls === undefined ? [] : await readLines(runtime, "--calls", options.calls);
  const calls = parseCalls([...options.call, ...lines]);
  const topics = Object.fromEntries(await Promise.all(options.topic.map((each) => readTopicFile(runtime, each))));
  const bootstrapServers = settings.request.services.includes("kafka") ? await findOwnBroker(runtime) : undefined;
  const checkOptions = {
    expect,
    result,
    key,
    kills,
    calls,
    seeds,
    exhaustive,
    seed,
    tuples,
    topics,
    bootstrapServers,
    sqlFiles: options.sql,
    conf: parseOverrides(settings.overrides),
  };
  if (!isJava) return checkFile(runtime, source, checkOptions, checkContext);
  // Downloads and the compiler print lines of their own.
  progress.clear();
  return (await import("./check-java.ts")).checkJava(context, { ...settings, ...source }, checkOptions, checkContext);
}

async function findPresentLab(runtime: Runtime): Promise<string | null> {
  const { findLabAround } = await import("../../../../teaching/lab-engine/index.ts");
  const { openCurrentProgress } = await import("../../students/lab/current-student.ts");
  return findLabAround((await openCurrentProgress(runtime)).file.progress, resolve());
}

async function readTopicFile(runtime: Runtime, value: string): Promise<[string, string[]]> {
  const [, name, path] = /^([^=]+)=(.+)$/.exec(value) ?? [];
  if (name === undefined || path === undefined)
    throw badOptionError("--topic", value, {
      en: "a topic and a file, such as lines=lines.txt",
      zh: "topic 和文件，比如 lines=lines.txt",
    });
  return [name, await readLines(runtime, "--topic", path)];
}

/** Reads the non-empty lines of a file. */
async function readLines({ fs }: Runtime, option: string, path: string): Promise<string[]> {
  const bytes = await readBytesIfExists(fs, resolve(path));
  if (bytes === null) throw badOptionError(option, path, { en: "an existing file", zh: "已存在的文件" });
  return splitInputLines(decodeText(bytes, path)).filter((line) => line !== "");
}

function formatCommand({ args, rest, options }: Input, settings: ProgramSettings, seed: number): string {
  const repeated = [
    ...(options.expect === "at-least-once" ? [] : ["--expect", options.expect]),
    ...(options.result === undefined ? [] : ["--result", options.result]),
    ...(options.key === undefined ? [] : ["--key", `${options.key}`]),
    ...(options.kills ? [] : ["--no-kills"]),
    ...options.call.flatMap((call) => ["--call", call]),
    ...(options.calls === undefined ? [] : ["--calls", options.calls]),
    ...options.topic.flatMap((topic) => ["--topic", topic]),
    ...listSettingWords(settings),
    ...(options.exhaustive ? ["--exhaustive"] : []),
    ...(options.tuples === undefined ? [] : ["--tuples", `${options.tuples}`]),
  ];
  return `${getShellCommand()} check ${formatProgramWords(["--seed", String(seed), ...repeated, args.file], rest)}`;
}

/** Shows the progress on standard error, so that standard output contains only the report. */
class ProgressLine {
  readonly #context: CommandContext;
  readonly #runtime: Runtime;
  readonly #t: CheckTranslator;
  #shownMs: number;
  readonly #announced = new Set<string>();

  constructor(context: CommandContext, runtime: Runtime, t: CheckTranslator) {
    this.#context = context;
    this.#runtime = runtime;
    this.#t = t;
    this.#shownMs = runtime.clock.monotonicMs();
    if (context.stderr.interactive) this.show({ stage: "reference", done: 0, total: 0 });
  }

  show({ stage, done, total, finding, doubt }: CheckProgress): void {
    const { stderr, globals } = this.#context;
    const nowMs = this.#runtime.clock.monotonicMs();
    const text = this.#t(stage, { done, total });
    for (const [key, sentence] of [
      ["firstDoubt", doubt],
      ["firstFinding", finding],
    ] as const) {
      if (sentence === undefined || this.#announced.has(key) || globals.output !== "text") continue;
      this.#announced.add(key);
      const line = this.#t(key, { sentence: sentence[this.#t.language] });
      stderr.write(`${wrapText(line, diagramColumns).join("\n")}\n\n`);
    }
    this.#context.status.setDetail(text);
    if (!stderr.interactive && globals.output === "text" && nowMs - this.#shownMs >= plainLineMs) {
      this.#shownMs = nowMs;
      stderr.write(`${text}\n`);
    }
  }

  clear(): void {
    this.#context.status.setDetail(null);
  }
}

/** Returns the address of this account's Kafka. Throws SL-SERVICE-ACCOUNT. */
async function findOwnBroker(runtime: Runtime): Promise<string> {
  const { locateService, refuseOtherAccount } = await import("../../../../services/servers.ts");
  const broker = await locateService("kafka");
  await refuseOtherAccount(runtime, "kafka", broker);
  return formatEndpoint(broker);
}
