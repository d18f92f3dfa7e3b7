/**
 * Puts the words of a command line into the order in which commander understands them. What stands behind the file of a program or a
 * topology belongs to that, as it was typed. So does the line of `storm-lab ssh node2 df -h`. Pure.
 */
import type { CommandInput, CommandSpec, OptionSpec } from "./command.ts";
import { globalOptionSpecs } from "./global-options.ts";

export function orderedWords(words: readonly string[], table: readonly CommandSpec[]): readonly string[] {
  const { name, spec } = commandIn(words, table);
  if (spec?.args === undefined || (spec.takesRest !== true && spec.takesLine !== true)) return words;
  const options = optionsOf(spec);
  const file = operandFrom(words, name + 1, options);
  if (file >= words.length || words[file] === "--") return words;
  const end = words.indexOf("--", file);
  const before = groupsOf(words.slice(name + 1, file), options);
  const behind = groupsOf(words.slice(file + 1, end < 0 ? undefined : end), options);
  const line = behind.findIndex(({ option }) => !spec.options?.some((own) => own === option));
  const isOurs = (group: Group, at: number): boolean =>
    spec.takesLine === true ? line < 0 || at < line : isLongOption(group);
  // Commander refuses an option without its value.
  if (behind.some((group, at) => isOurs(group, at) && !group.isWhole)) return words;
  const theirs = [...before.filter(isPassedOn), ...behind.filter((group, at) => !isOurs(group, at))];
  return [
    ...words.slice(0, name + 1),
    ...flat(before.filter((group) => !isPassedOn(group))),
    words[file] ?? "",
    ...flat(behind.filter(isOurs)),
    "--",
    ...flat(theirs),
    // Such a word inside a line belongs to the line.
    ...(end < 0 ? [] : words.slice(spec.takesLine === true && theirs.length > 0 ? end : end + 1)),
  ];
}

/** Finds options that the file's program got because they stand behind it in their short form. Returns each with its long form. */
export function shortOptionsIn({ spec, input }: { readonly spec: CommandSpec; readonly input: CommandInput }) {
  if (spec.takesRest !== true || spec.args === undefined) return [];
  const names = optionsOf(spec).flatMap((option) => (option.passedOn === true ? [] : [option.flags.split(/[ ,]+/)]));
  return names.filter(([short = "", long]) => long?.startsWith("--") && input.rest.includes(short));
}

type Option = Pick<OptionSpec, "flags" | "passedOn">;

/** A group is an option with its value, or one other word. */
interface Group {
  readonly words: readonly string[];
  readonly option: Option | undefined;
  readonly isWhole: boolean;
}

function groupsOf(words: readonly string[], options: readonly Option[]): Group[] {
  const groups: Group[] = [];
  for (let at = 0, next = 0; at < words.length; at = next) {
    const option = optionAt(words, at, options);
    next = at + lengthOf(words, at, option);
    groups.push({ words: words.slice(at, next), option, isWhole: next <= words.length });
  }
  return groups;
}

function flat(groups: readonly Group[]): string[] {
  return groups.flatMap(({ words }) => words);
}

function isPassedOn({ option }: Group): boolean {
  return option?.passedOn === true;
}

function isLongOption(group: Group): boolean {
  return group.option !== undefined && !isPassedOn(group) && group.words[0]?.startsWith("--") === true;
}

/** Returns the command and the index of its name. `zk ls` is the command `ls`. */
function commandIn(words: readonly string[], table: readonly CommandSpec[]) {
  let name = operandFrom(words, 0, globalOptionSpecs);
  let spec = table.find((each) => each.name === words[name]);
  while (spec?.subcommands !== undefined) {
    const next = operandFrom(words, name + 1, optionsOf(spec));
    const sub = spec.subcommands.find((each) => each.name === words[next]);
    if (sub === undefined) break;
    [name, spec] = [next, sub];
  }
  return { name, spec };
}

const helpOption: Option = { flags: "-h, --help" };

function optionsOf(spec: CommandSpec): readonly Option[] {
  return [...(spec.options ?? []), ...globalOptionSpecs, helpOption];
}

/** Returns the index of the next word that is neither an option nor its value. */
function operandFrom(words: readonly string[], from: number, options: readonly Option[]): number {
  let at = from;
  while (/^-./.test(words[at] ?? "") && words[at] !== "--") at += lengthOf(words, at, optionAt(words, at, options));
  return at;
}

function optionAt(words: readonly string[], at: number, options: readonly Option[]): Option | undefined {
  const [name = ""] = (words[at] ?? "").split("=");
  return options.find(({ flags }) => flags.split(/[ ,]+/).includes(name));
}

/** With its value, unless that is part of the word. */
function lengthOf(words: readonly string[], at: number, option: Option | undefined): number {
  return option !== undefined && / <.+>$/.test(option.flags) && words[at]?.includes("=") !== true ? 2 : 1;
}
