/**
 * Reorders command-line arguments for commander. Arguments after a program or topology file are passed to that program
 * unchanged, as is the remote command in `storm-lab ssh node2 df -h`.
 */
import type { CommandSpec, OptionSpec, ParsedInput } from "./command.ts";
import { globalOptionSpecs } from "./global-options.ts";

export function reorderArgs(argv: readonly string[], table: readonly CommandSpec[]): readonly string[] {
  const { name, spec } = findCommand(argv, table);
  if (spec?.args === undefined || (spec.takesRest !== true && spec.takesLine !== true)) return argv;
  const options = listOptions(spec);
  const file = findNextOperand(argv, name + 1, options);
  if (file >= argv.length || argv[file] === "--") return argv;
  const end = argv.indexOf("--", file);
  const before = groupArgs(argv.slice(name + 1, file), options);
  const behind = groupArgs(argv.slice(file + 1, end < 0 ? undefined : end), options);
  const line = behind.findIndex(({ option }) => !spec.options?.some((own) => own === option));
  const isOurs = (group: ArgGroup, at: number): boolean =>
    spec.takesLine === true ? line < 0 || at < line : isLongOption(group) || isStormConf(group);
  // If an option lacks its value, leave the line unchanged so that commander reports the error.
  if (behind.some((group, at) => isOurs(group, at) && !group.isComplete)) return argv;
  const theirs = [...before.filter(isPassedOn), ...behind.filter((group, at) => !isOurs(group, at))];
  return [
    ...argv.slice(0, name + 1),
    ...flattenGroups(before.filter((group) => !isPassedOn(group))),
    argv[file] ?? "",
    ...flattenGroups(behind.filter(isOurs)),
    "--",
    ...flattenGroups(theirs),
    // A `--` inside another program's command line is part of that line.
    ...(end < 0 ? [] : argv.slice(spec.takesLine === true && theirs.length > 0 ? end : end + 1)),
  ];
}

/**
 * Rewrites `help lab start` as `lab start --help`, because commander's `help` takes only one name. For an unknown name
 * it just removes `help`, so that the user gets the usual error with a suggestion.
 */
export function rewriteHelpArgs(argv: readonly string[], table: readonly CommandSpec[]): readonly string[] {
  const above = findCommand(argv, table);
  if (above.spec !== undefined && above.spec.subcommands === undefined) return argv;
  const at = above.spec === undefined ? above.name : findNextOperand(argv, above.name + 1, listOptions(above.spec));
  if (argv[at] !== "help") return argv;
  const words = argv.toSpliced(at, 1);
  const { name, spec } = findCommand(words, table);
  if (spec === undefined) return name < words.length ? words : argv;
  const isMistyped = spec.run === undefined && findNextOperand(words, name + 1, listOptions(spec)) < words.length;
  return isMistyped ? words : words.toSpliced(name + 1, 0, "--help");
}

/** Replaces each alias of an option with its long flag. An alias applies only after the name of its command. */
export function expandAliases(argv: readonly string[], table: readonly CommandSpec[]): readonly string[] {
  const expand = (words: readonly string[], name: number, spec: CommandSpec | undefined) => {
    const end = words.includes("--") ? words.indexOf("--") : words.length;
    return words.map((word, at) => {
      const option = at > name && at < end ? spec?.options?.find(({ alias }) => alias === word) : undefined;
      return /--[\w-]+/.exec(option?.flags ?? "")?.[0] ?? word;
    });
  };
  // Expand the parent command's aliases first, so that their values are not mistaken for the subcommand's name.
  const first = findNextOperand(argv, 0, globalOptionSpecs);
  const parent = table.find(({ name }) => name === argv[first]);
  const words = expand(argv, first, parent);
  const { name, spec } = findCommand(words, table);
  return expand(words, name, spec);
}

/**
 * Finds a mistyped subcommand, and returns it with the valid names. Commander would report it as an excess argument if
 * the command also runs without a subcommand.
 */
export function findUnknownSubcommand(argv: readonly string[], table: readonly CommandSpec[]) {
  const { name, spec } = findCommand(argv, table);
  if (spec?.subcommands === undefined || spec.run === undefined || spec.args !== undefined) return null;
  if (argv.includes("--help") || argv.includes("-h")) return null;
  const [word] = groupArgs(argv.slice(name + 1), listOptions(spec)).find(({ option }) => !option)?.tokens ?? [];
  return word === undefined || word.startsWith("-") ? null : { word, names: spec.subcommands.map((sub) => sub.name) };
}

/**
 * Finds short options that the user probably meant for storm-lab, such as `-w` in `local app.ts -w 2`. Short options
 * after the file name are passed to the user's program. Returns the short and the long flag of each.
 */
export function findMisplacedShortOptions({
  spec,
  input,
}: {
  readonly spec: CommandSpec;
  readonly input: ParsedInput;
}) {
  if (spec.takesRest !== true || spec.args === undefined) return [];
  const names = listOptions(spec).flatMap((option) => (option.passedOn === true ? [] : [option.flags.split(/[ ,]+/)]));
  return names.filter(([short = "", long]) => long?.startsWith("--") && input.rest.includes(short));
}

type Option = Pick<OptionSpec, "flags" | "passedOn">;

/** An option together with its value, or a single positional argument. */
interface ArgGroup {
  readonly tokens: readonly string[];
  readonly option: Option | undefined;
  readonly isComplete: boolean;
}

function groupArgs(argv: readonly string[], options: readonly Option[]): ArgGroup[] {
  const groups: ArgGroup[] = [];
  for (let at = 0, next = 0; at < argv.length; at = next) {
    const option = findOptionAt(argv, at, options);
    next = at + countOptionTokens(argv, at, option);
    const tokens = argv.slice(at, next);
    // Pass a missing optional value as an empty string, or commander would consume the next argument.
    if (hasOptionalValue(option) && tokens.length === 1 && !tokens[0]?.includes("=")) tokens.push("");
    groups.push({ tokens, option, isComplete: next <= argv.length });
  }
  return groups;
}

function flattenGroups(groups: readonly ArgGroup[]): string[] {
  return groups.flatMap(({ tokens }) => tokens);
}

function isPassedOn({ option }: ArgGroup): boolean {
  return option?.passedOn === true;
}

function isLongOption(group: ArgGroup): boolean {
  return group.option !== undefined && !isPassedOn(group) && group.tokens[0]?.startsWith("--") === true;
}

/**
 * Returns true for `-c` followed by a Storm key. storm-lab takes this option even after the program's file name, as
 * Storm's own command does.
 */
function isStormConf({ option, tokens: [name, value = ""] }: ArgGroup): boolean {
  return (
    option !== undefined && name === "-c" && /^(?:topology|storm-lab|storm|nimbus|worker|drpc)\.[^=]+=/.test(value)
  );
}

/** Returns the innermost command, such as `ls` for `zk ls`, and the index of its name. */
function findCommand(argv: readonly string[], table: readonly CommandSpec[]) {
  let name = findNextOperand(argv, 0, globalOptionSpecs);
  let spec = table.find((each) => each.name === argv[name]);
  while (spec?.subcommands !== undefined) {
    const next = findNextOperand(argv, name + 1, listOptions(spec));
    const sub = spec.subcommands.find((each) => each.name === argv[next]);
    if (sub === undefined) break;
    name = next;
    spec = sub;
  }
  return { name, spec };
}

const helpOption: Option = { flags: "-h, --help" };

function listOptions(spec: CommandSpec): readonly Option[] {
  return [...(spec.options ?? []), ...globalOptionSpecs, helpOption];
}

/** Returns the index of the next word that is neither an option nor its value. */
function findNextOperand(argv: readonly string[], from: number, options: readonly Option[]): number {
  let at = from;
  while (/^-./.test(argv[at] ?? "") && argv[at] !== "--")
    at += countOptionTokens(argv, at, findOptionAt(argv, at, options));
  return at;
}

function findOptionAt(argv: readonly string[], at: number, options: readonly Option[]): Option | undefined {
  const [name = ""] = (argv[at] ?? "").split("=");
  return options.find(({ flags }) => flags.split(/[ ,]+/).includes(name));
}

/** Returns how many arguments an option occupies, including a separate value. */
function countOptionTokens(argv: readonly string[], at: number, option: Option | undefined): number {
  if (option === undefined || argv[at]?.includes("=") === true) return 1;
  // Only a plain name counts as an optional value; a file or another option does not.
  if (hasOptionalValue(option)) return /^\w[\w-]*$/.test(argv[at + 1] ?? "") ? 2 : 1;
  return / <.+>$/.test(option.flags) ? 2 : 1;
}

function hasOptionalValue(option: Option | undefined): boolean {
  return option?.flags.endsWith("]") === true;
}
