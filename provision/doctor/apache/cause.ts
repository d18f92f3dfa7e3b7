/** Defines the problems that the doctor detects in a zoo.cfg or storm.yaml, and their effect on Apache's programs. */

import type { TextValues } from "../../../src/platform/i18n/index.ts";
import type { CauseId, causeTexts } from "../texts/cause-texts.ts";

/**
 * A problem's effect. `fails`: Apache's program does not start. `no-clients`: it runs, but opens no port for clients.
 * `depends`: the file alone does not tell whether it starts. `mistake`: it starts, but probably does not do what the
 * user meant.
 */
export type Effect = "fails" | "no-clients" | "depends" | "mistake";

export interface Cause {
  readonly id: CauseId;
  readonly effect: Effect;
  /** Counted from 1. Null means that no single line is the cause. */
  readonly line: number | null;
  /** The placeholder values for this cause's messages. */
  readonly values: Readonly<Record<string, string | number>>;
}

/** `starts-if` means that the program starts, provided that the machine has had the usual setup. */
export type StartOutcome = Exclude<Effect, "mistake"> | "starts" | "starts-if";

const conditionIds = ["folder", "myid", "zookeeper-hosts"] as const satisfies readonly CauseId[];

/** Returns true if the cause is a normal setup requirement of the machine, not a problem in the file. */
export function isCondition(cause: Cause): cause is Cause & { readonly id: (typeof conditionIds)[number] } {
  return conditionIds.some((id) => id === cause.id);
}

/** The `values` argument of a cause: its placeholders, except those in `Known`. Optional if no placeholders remain. */
export type CauseValues<Id extends CauseId, Known extends string = never> = [Missing<Id, Known>] extends [never]
  ? [values?: Cause["values"]]
  : [values: Cause["values"] & Record<Missing<Id, Known>, string | number>];

type Missing<Id extends CauseId, Known> = Exclude<keyof TextValues<(typeof causeTexts)[Id]["what" | "hint"]>, Known>;

/** A cause whose texts need only the key and the value of its line. */
export type LineCauseId = { [Id in CauseId]: [Missing<Id, "key" | "value">] extends [never] ? Id : never }[CauseId];

export function createCause<Id extends CauseId>(
  effect: Effect,
  id: Id,
  line: number | null,
  ...[values]: CauseValues<Id>
): Cause {
  return { id, effect, line, values: values ?? {} };
}

/** Returns the verdict for the most severe effect among the causes. */
export function decideStartOutcome(causes: readonly Cause[]): StartOutcome {
  const worstFirst = ["fails", "no-clients", "depends"] as const;
  const doubts = causes.filter((cause) => !isCondition(cause));
  const worst = worstFirst.find((effect) => doubts.some((cause) => cause.effect === effect));
  return worst ?? (causes.some(isCondition) ? "starts-if" : "starts");
}

/** Matches template variables in the styles of shells, Jinja, ERB, sed scripts and manuals. */
const variable =
  /\$\{[^}]*\}|\$\([^)]*\)|\{\{.*?\}\}|\{%.*?%\}|<%.*?%>|\$[A-Za-z_]\w+|%+\w+%+|@\w+@|__\w+__|<[\w .-]+>/;

/** Returns the first variable of a template in the text. */
export function findTemplateVariable(text: string): string | null {
  return variable.exec(text)?.[0] ?? null;
}

/**
 * Returns the first character that only looks like a quote, a colon, a comma or a space.
 * Word processors and input methods write them.
 */
export function findLookalike(text: string): { readonly character: string; readonly meant: string } | null {
  const character = /[“”‘’：，＝；\u00a0\u3000]/.exec(text)?.[0];
  if (character === undefined) return null;
  const isQuote = "“”‘’".includes(character);
  const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, "0");
  return { character: `${character} (U+${code})`, meant: isQuote ? '"' : character.normalize("NFKC") };
}
