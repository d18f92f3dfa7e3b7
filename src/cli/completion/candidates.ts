/** Computes shell completions for the current word from the command table. */
import type { Text } from "../../platform/i18n/index.ts";
import type { ArgumentSpec, CommandSpec, CompletionKind, OptionSpec } from "../command.ts";
import { globalOptionSpecs } from "../global-options.ts";
import { helpTexts } from "../help-texts.ts";

export interface Candidate {
  readonly value: string;
  /** A one-line description for the shell to display, or null. */
  readonly summary: Text | null;
}

export interface Completion {
  readonly candidates: readonly Candidate[];
  /** The kind of dynamic value, such as a cluster name, that is also valid at this position. */
  readonly kind: CompletionKind | null;
}

/** Returns the completions for the last word of `argv`, which may be empty. */
export function computeCompletion(argv: readonly string[], table: readonly CommandSpec[]): Completion {
  const typed = argv.at(-1) ?? "";
  const at = walk(argv.slice(0, -1), table);
  const completion = at.option !== null ? completeOptionValue(at.option) : completeToken(at, typed, table);
  return { ...completion, candidates: completion.candidates.filter(({ value }) => value.startsWith(typed)) };
}

/** Returns the recognized command and subcommand names in `argv`, such as `zk` and `get`. */
export function findCommandNames(argv: readonly string[], table: readonly CommandSpec[]): readonly string[] {
  const names = walk(argv, table).specs.map(({ name }) => name);
  // Commander implements `help`, so it is not in the table.
  return names[0] === "help" ? [] : names;
}

/** The parser state after the preceding words. */
interface Position {
  readonly specs: readonly CommandSpec[];
  /** The number of arguments that were already typed. */
  readonly arguments: number;
  /** An option whose value comes next. */
  readonly option: OptionSpec | null;
  /** True means that `--` was typed, so no further word is an option. */
  readonly isOver: boolean;
}

function walk(argv: readonly string[], table: readonly CommandSpec[]): Position {
  let at: Position = { specs: [], arguments: 0, option: null, isOver: false };
  // bash splits `--output=json` at the equals sign.
  for (const token of argv.filter((text) => text !== "=")) at = step(at, token, table);
  return at;
}

function step(at: Position, token: string, table: readonly CommandSpec[]): Position {
  if (at.option !== null) return { ...at, option: null };
  if (token === "--") return { ...at, isOver: true };
  if (token.startsWith("-") && !at.isOver) {
    const option = listOptions(at).find(({ flags }) => parseFlagNames(flags).includes(token));
    return { ...at, option: option !== undefined && /[<[]/.test(option.flags) ? option : null };
  }
  const next = at.arguments === 0 ? listCommands(at, table).find(({ name }) => name === token) : undefined;
  return next === undefined ? { ...at, arguments: at.arguments + 1 } : { ...at, specs: [...at.specs, next] };
}

function completeToken(at: Position, typed: string, table: readonly CommandSpec[]): Completion {
  if (typed.startsWith("-") && !at.isOver) {
    const candidates = listOptions(at).flatMap(({ flags, summary }) =>
      parseFlagNames(flags).map((value) => ({ value, summary: getFirstSentence(summary) })),
    );
    return { candidates: candidates.filter(({ value }) => value.startsWith("--") || typed === "-"), kind: null };
  }
  const commands = at.arguments === 0 ? listCommands(at, table).filter(({ hidden }) => hidden !== true) : [];
  const help = at.specs.length === 0 && at.arguments === 0 ? [{ value: "help", summary: helpTexts.helpCommand }] : [];
  const candidates = commands.map(({ name, summary }) => ({ value: name, summary: getFirstSentence(summary) }));
  const argument = findArgument(at);
  return {
    candidates: [...candidates, ...help],
    kind: argument === undefined ? null : findCompletionKind(argument.name, argument.completes),
  };
}

function completeOptionValue({ flags, choices, completes }: OptionSpec): Completion {
  const candidates = (choices ?? []).map((value) => ({ value, summary: null }));
  return { candidates, kind: findCompletionKind(flags, completes) };
}

function findCompletionKind(name: string, completes: CompletionKind | undefined): CompletionKind | null {
  return completes ?? (/[<[](file|folder)/.test(name) ? "file" : null);
}

function findArgument(at: Position): ArgumentSpec | undefined {
  const spec = at.specs.at(-1);
  // Commander implements `help NAME`, so it is not in the table.
  if (spec === undefined) return undefined;
  const args = spec.args ?? [];
  return args[at.arguments] ?? (args.at(-1)?.name.includes("...") === true ? args.at(-1) : undefined);
}

function listCommands({ specs }: Position, table: readonly CommandSpec[]): readonly CommandSpec[] {
  return specs.length === 0 ? [createHelpSpec(table), ...table] : (specs.at(-1)?.subcommands ?? []);
}

function createHelpSpec(table: readonly CommandSpec[]): CommandSpec {
  return {
    name: "help",
    summary: helpTexts.helpCommand,
    hidden: true,
    subcommands: table,
    options: [{ flags: "--all", summary: helpTexts.allOption }],
  };
}

function listOptions({ specs }: Position): readonly OptionSpec[] {
  return [...specs.toReversed().flatMap(({ options = [] }) => options), ...globalOptionSpecs, helpOption];
}

const helpOption: OptionSpec = { flags: "-h, --help", summary: helpTexts.helpOption };

function parseFlagNames(flags: string): string[] {
  return flags.match(/(?<![\w-])--?[a-z][\w-]*/gi) ?? [];
}

function getFirstSentence({ en, zh }: Text): Text {
  const truncate = (summary: string): string => summary.split(/[;；\n]/)[0] ?? summary;
  return { en: truncate(en), zh: truncate(zh) };
}
