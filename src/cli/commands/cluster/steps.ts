/** Prints a plan and its progress, as a checklist or as one JSON event per line. */

import { type Loss, listSteps, type Plan, type PlanStep } from "../../../../provision/index.ts";
import { verbatim } from "../../../platform/base/index.ts";
import { type Text, truncateLine } from "../../../platform/i18n/index.ts";
import type { CommandContext } from "../../command.ts";
import { phases } from "../../phases.ts";
import { getCommandTranslator, printResult } from "../shared/texts.ts";
import { formatLosses, toLossesJson } from "./loss-output.ts";

export function showPlan(context: CommandContext, plan: Plan, isDryRun = false): void {
  const { globals } = context;
  const steps = listSteps(plan);
  const t = getCommandTranslator(context);
  const folders = steps.filter(({ node, action }) => node === null && action.kind === "folder").length;
  const printed = new Set<string>();
  const lines = [
    ...(folders > 0 ? [t("makeFolders", { count: folders })] : []),
    ...steps.flatMap(({ host, action, text }) => {
      if (host === null) return action.kind === "folder" ? [] : [text[globals.language]];
      if (!isFile(action)) return [text[globals.language]];
      // Print one line per host, not one per file.
      if (printed.has(host)) return [];
      printed.add(host);
      const count = steps.filter((other) => other.host === host && isFile(other.action)).length;
      return [t("writeOnHost", { node: host, count })];
    }),
  ];
  const actions = steps.map(({ text }) => text);
  const { summary, losses = [] } = plan;
  showLines(context, { summary, actions, losses, isDryRun, steps: toStepsJson(plan) }, lines);
}

/** Returns the plan's steps as data, which a script can read without parsing their descriptions. */
export function toStepsJson(plan: Plan): object[] {
  return listSteps(plan).map(({ node, action }) => ({
    node,
    kind: action.kind === "machine" && action.isReplaced ? "replace-machine" : action.kind,
    subjects: listSubjects(action),
    reason: action.kind === "stop" ? action.why?.id : undefined,
  }));
}

/** Returns the processes, the software, the unit or the path that an action affects. */
function listSubjects(action: Plan["actions"][number]): string[] {
  if (action.kind === "stop") return [action.process.id];
  if (action.kind === "start") return action.daemons.map(({ id }) => id);
  if (action.kind === "service") return [action.unit];
  if ("set" in action) return [action.set.title];
  return "path" in action ? [action.path] : [];
}

interface ShownPlan {
  readonly summary: Text;
  readonly actions: readonly Text[];
  readonly steps?: readonly object[];
  /** Null if the cluster was unreachable. */
  readonly losses: readonly Loss[] | null;
  readonly isDryRun: boolean;
}

/** Prints a plan. JSON output contains all `actions`; text output contains `lines`, which may summarize them. */
export function showLines(
  context: CommandContext,
  { summary, actions, steps, losses, isDryRun }: ShownPlan,
  lines = actions.map((action) => action[context.globals.language]),
): void {
  const numbered = lines.map((line, index) => `${String(index + 1).padStart(4)}  ${line}\n`);
  const data = {
    v: 1,
    type: "plan",
    summary: summary.en,
    actions: actions.map(({ en }) => en),
    steps,
    losses: toLossesJson(losses),
  };
  const { language } = context.globals;
  printResult(context, data, `${summary[language]}\n${numbered.join("")}${formatLosses(language, losses, isDryRun)}`);
}

function isFile({ kind }: Plan["actions"][number]): boolean {
  return kind === "folder" || kind === "file";
}

const marks = { done: ["green", "✓", "ok"], undone: ["yellow", "↶", "undone"], left: ["yellow", "!", "!"] } as const;

const eraseBelow = "\u001b[J";
const moveCursorUp = (lines: number) => `\u001b[${lines}A`;

/**
 * Prints finished steps, merging those that only write or delete files into one line. On a terminal, the running steps
 * appear below them, and stop updating after Ctrl-C.
 */
export class StepPrinter {
  readonly #context: CommandContext;
  readonly #phase: Text;
  readonly #inProgress = new Map<string, string>();
  #shown = 0;
  #written = 0;
  #removed = 0;

  /** The status line shows `phase` while the steps run. */
  constructor(context: CommandContext, phase: Text = phases.changing) {
    this.#context = context;
    this.#phase = phase;
  }

  step(step: PlanStep): void {
    const { globals, stdout } = this.#context;
    if (globals.output === "ndjson")
      stdout.write(`${JSON.stringify({ v: 1, type: "step", ...step, text: step.text.en })}\n`);
    if (globals.output !== "text") return;
    const text = step.text[globals.language];
    if (step.state === "begin" || step.state === "progress") {
      if (step.files) return;
      this.#inProgress.set(step.text.en, step.percent === undefined ? text : `${text}  ${step.percent} %`);
      this.#show(this.#inProgress.values());
      return;
    }
    this.#inProgress.delete(step.text.en);
    if (step.files && step.state === "done") this.#written++;
    else if (step.files) this.#removed++;
    else {
      this.#printCounts();
      this.#printLine(step.state, text);
      this.#show(this.#inProgress.values());
    }
  }

  /** Prints a sign of life to stderr, unless a terminal already shows the running steps. */
  printWait(what: Text, seconds: number): void {
    const { globals, stderr } = this.#context;
    if (globals.output !== "text" || this.#shown > 0) return;
    stderr.write(
      `${getCommandTranslator(this.#context)("waitingForStep", { what: what[globals.language], seconds })}\n`,
    );
  }

  /** Clears the list of running steps, and prints the pending counts of written and deleted files. */
  flush(): void {
    this.#inProgress.clear();
    this.#printCounts();
    this.#show([]);
  }

  #printCounts(): void {
    const t = getCommandTranslator(this.#context);
    if (this.#written > 0) this.#printLine("done", t("wroteFiles", { count: this.#written }));
    if (this.#removed > 0) this.#printLine("undone", t("tookBack", { count: this.#removed }));
    this.#written = 0;
    this.#removed = 0;
  }

  #printLine(state: keyof typeof marks, text: string): void {
    const { globals, stdout } = this.#context;
    this.#show([]);
    const [colour, mark, plain] = marks[state];
    stdout.write(`${stdout.style(colour, globals.ascii ? plain : mark)} ${text}\n`);
  }

  /** Redraws the lines of the running steps. */
  #show(texts: Iterable<string>): void {
    const { globals, stdout, status, interrupted } = this.#context;
    // A terminal lists the steps above the status line.
    const [oldest] = stdout.interactive ? [] : this.#inProgress.values();
    status.setPhase(oldest === undefined ? this.#phase : verbatim(oldest));
    if (!stdout.interactive || interrupted.aborted) return;
    const mark = globals.ascii ? "." : "·";
    const lines = [...texts]
      .slice(0, Math.max(0, stdout.rows - 2))
      .map((text) => truncateLine(`${mark} ${text}`, stdout.columns - 1));
    if (lines.length === 0 && this.#shown === 0) return;
    const erase = this.#shown > 0 ? `${moveCursorUp(this.#shown)}${eraseBelow}` : "";
    stdout.write(erase + lines.map((line) => `${stdout.style("dim", line)}\n`).join(""));
    this.#shown = lines.length;
  }
}
