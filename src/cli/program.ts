/** Parses the command line using the command table. Only this file uses commander. */

import { Argument, Command, CommanderError, Help as CommanderHelp, Option } from "commander";
import { findNearest, quoteTypedArg } from "../platform/base/index.ts";
import {
  createTranslator,
  detectLanguage,
  displayWidth,
  type Language,
  languages,
  type Translator,
  wrapText,
} from "../platform/i18n/index.ts";
import { needsOwnCluster } from "./cluster-options.ts";
import type {
  CommandSpec,
  ExampleSpec,
  GlobalOptions,
  OptionSpec,
  OutputFormat,
  ParsedInput,
  Terminal,
} from "./command.ts";
import { type GlobalOptionSpec, globalOptionSpecs } from "./global-options.ts";
import { helpGroups, helpTexts } from "./help-texts.ts";
import { parseArguments, parseOptions, type RawValue } from "./parse-input.ts";
import { needsOwnClusterError } from "./refused-options.ts";
import { expandAliases, findUnknownSubcommand, reorderArgs, rewriteHelpArgs } from "./reorder-args.ts";
import { renderShortHelp } from "./short-help.ts";
import { normalizeScriptArgs } from "./storm-script.ts";
import { usageError } from "./usage-error.ts";

export interface Invocation {
  readonly spec: CommandSpec;
  readonly globals: GlobalOptions;
  readonly input: ParsedInput;
}

/**
 * Returns the command that `words` invoke, or undefined after printing help. Throws `SL-USAGE`, with a suggestion if
 * there is a similar name, and `SL-COMMAND-VALUE` for an invalid value.
 */
export async function parseCommandLine(
  argv: readonly string[],
  table: readonly CommandSpec[],
  version: string,
  stdout: Terminal,
  env: NodeJS.ProcessEnv,
): Promise<Invocation | undefined> {
  let invocation: Invocation | undefined;
  const language = parseLanguageOption(argv, env);
  const help: HelpContext = { stdout, language, t: createTranslator(helpTexts, language) };
  const program = createCommand("storm-lab", help)
    .description(help.t("about"))
    .usage("[options] <command>")
    .version(`storm-lab ${version}`, "-V, --version", help.t("versionOption"))
    .commandsGroup(helpGroups.students[language])
    .helpCommand("help [command]", help.t("helpCommand"));
  if (!argv.includes("--all")) program.helpInformation = () => renderShortHelp(language);
  for (const spec of globalOptionSpecs) program.addOption(buildOption(spec, help));
  const onSelect = (spec: CommandSpec, input: ParsedInput): void => {
    invocation = { spec, input, globals: toGlobalOptions(program.opts(), env) };
  };
  const words = rewriteHelpArgs(expandAliases(normalizeScriptArgs(argv), table), table);
  // Set up only the named command. All commands are needed only for the general help, or to correct a typo.
  const named = table.filter(({ name }) => name === words[0]);
  for (const spec of named.length > 0 ? named : table)
    program.addCommand(buildCommand(spec, onSelect, help), { hidden: spec.hidden ?? false });
  try {
    if (argv.length === 0) program.help();
    const unknown = findUnknownSubcommand(words, table);
    if (unknown !== null) refuseSubcommand(program, unknown.word, unknown.names);
    await program.parseAsync([...reorderArgs(words, table)], { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    if (error.exitCode === 0) return undefined;
    if (error.code === "commander.help" && program.args.length === 0) {
      program.outputHelp();
      return undefined;
    }
    const { findCommandNames } = await import("./completion/candidates.ts");
    const names = findCommandNames(words, table);
    if (/unknown option '--config\b/.test(error.message) && needsOwnCluster(names, table))
      throw needsOwnClusterError(names.join(" "));
    throw usageError(error.message, error.code, names);
  }
  return invocation;
}

/** Throws as commander does for an unknown command. */
function refuseSubcommand(program: Command, word: string, names: readonly string[]): never {
  const nearest = findNearest(word, names, 2);
  const guess = nearest === null ? "" : `\n(Did you mean ${nearest}?)`;
  program.error(`error: unknown command '${word}'${guess}`, { code: "commander.unknownCommand" });
}

/** Finds the flags that decide how an error is shown, even if the rest of the line cannot be understood. */
export function parseGlobalsForError(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
): Pick<GlobalOptions, "ascii" | "verbose" | "language" | "output"> {
  return {
    output: parseOutputOption(argv, env),
    language: parseLanguageOption(argv, env),
    ascii: argv.includes("--ascii") || isOn(env.STORM_LAB_ASCII),
    verbose: argv.includes("--verbose") || argv.includes("-v") || isOn(env.STORM_LAB_VERBOSE),
  };
}

/** Finds the output format early, so that usage errors can be printed as JSON. Ignores arguments after `--`. */
function parseOutputOption(argv: readonly string[], env: NodeJS.ProcessEnv): OutputFormat {
  const own = argv.includes("--") ? argv.slice(0, argv.indexOf("--")) : argv;
  const named = own.flatMap((word, index) => {
    if (word === "-o" || word === "--output") return [own[index + 1]];
    return /^(?:--output=|-o)(json|ndjson|text)$/.exec(word)?.[1] ?? [];
  });
  const format = named.at(-1) ?? env.STORM_LAB_OUTPUT;
  return format === "json" || format === "ndjson" ? format : "text";
}

/** Finds `--lang` before full parsing, because help and usage errors need the language too. */
function parseLanguageOption(argv: readonly string[], env: NodeJS.ProcessEnv): Language {
  const [, joined] = /^--lang=(.*)$/.exec(argv.findLast((token) => token.startsWith("--lang=")) ?? "") ?? [];
  const requested = joined ?? argv[argv.lastIndexOf("--lang") + 1];
  return detectLanguage(
    argv.includes("--lang") || joined !== undefined ? languages.find((one) => one === requested) : undefined,
    env,
  );
}

function toGlobalOptions(options: Record<string, unknown>, env: NodeJS.ProcessEnv): GlobalOptions {
  return {
    output: options.output as OutputFormat,
    verbose: options.verbose === true || isOn(env.STORM_LAB_VERBOSE),
    ascii: options.ascii === true || isOn(env.STORM_LAB_ASCII),
    language: detectLanguage(options.lang as Language | undefined, env),
  };
}

/** Returns true if an environment variable is set to anything other than "", "0" or "false". */
function isOn(value: string | undefined): boolean {
  return value !== undefined && value !== "" && value !== "0" && value !== "false";
}

interface HelpContext {
  readonly stdout: Terminal;
  readonly language: Language;
  readonly t: Translator<typeof helpTexts>;
}

/** Creates a commander command with translated help. The `passedOn` options appear in the help, but are not parsed. */
function createCommand(name: string, { stdout, t }: HelpContext, passedOn: readonly Option[] = []): Command {
  const titles = new Map([
    ["Usage:", t("usage")],
    ["Arguments:", t("arguments")],
    ["Options:", t("options")],
    ["Global Options:", t("globalOptions")],
    ["Commands:", t("commands")],
  ]);
  return new Command(name)
    .exitOverride()
    .showSuggestionAfterError(true)
    .helpOption("-h, --help", t("helpOption"))
    .configureHelp({
      showGlobalOptions: true,
      styleTitle: (title) => titles.get(title) ?? title,
      optionDescription: ({ description }) => description,
      // Insert the `passedOn` options before `--help`, which is listed last.
      visibleOptions: (command) => new CommanderHelp().visibleOptions(command).toSpliced(-1, 0, ...passedOn),
      visibleGlobalOptions: listInheritedOptions,
      displayWidth: displayWidth,
      boxWrap: (text, columns) =>
        text
          .split("\n")
          .flatMap((line) => wrapText(line, columns))
          .join("\n"),
    })
    .configureOutput({
      writeOut: (text) => stdout.write(text),
      writeErr: () => {},
      getOutHelpWidth: () => stdout.columns,
    });
}

/** Lists the parent commands' options, except those that this command redefines and short flags that conflict. */
function listInheritedOptions(command: Command): Option[] {
  const inherited = Object.assign(new CommanderHelp(), { showGlobalOptions: true }).visibleGlobalOptions(command);
  return inherited
    .filter(({ long }) => !command.options.some((own) => own.long === long))
    .map((option) =>
      option.short !== undefined && command.options.some((own) => own.short === option.short)
        ? new Option(option.flags.replace(`${option.short}, `, ""), option.description)
        : option,
    );
}

type SelectHandler = (spec: CommandSpec, input: ParsedInput) => void;

function buildCommand(spec: CommandSpec, chosen: SelectHandler, help: HelpContext): Command {
  const { language } = help;
  const { args = [], options = [] } = spec;
  const passedOn = options.filter((option) => option.passedOn === true).map((option) => buildOption(option, help));
  const command = createCommand(spec.name, help, passedOn)
    .summary(spec.summary[language])
    .description((spec.description ?? spec.summary)[language]);
  if (spec.helpGroup !== undefined) command.helpGroup(spec.helpGroup[language]);
  for (const { name, summary } of args) command.addArgument(new Argument(name, summary[language]));
  for (const option of options) if (option.passedOn !== true) command.addOption(buildOption(option, help));
  if (spec.subcommands !== undefined) command.helpCommand("help [command]", help.t("helpCommand"));
  for (const sub of spec.subcommands ?? [])
    command.addCommand(buildCommand(sub, chosen, help), { hidden: sub.hidden ?? false });
  command.addHelpText("after", formatExamples(spec.examples ?? [], help));
  if (spec.takesRest === true) command.allowUnknownOption();
  if (acceptsExtraArgs(spec)) command.allowExcessArguments();
  if (spec.run !== undefined) command.action(() => chosen(spec, toCommandInput(command, spec)));
  return command;
}

function formatExamples(examples: readonly ExampleSpec[], { language, t }: HelpContext): string {
  if (examples.length === 0) return "";
  const quoteList = (word: string) => (/^[\w.:]+(,[\w.:]+)+$/.test(word) ? quoteTypedArg(word) : word);
  const typed = examples.map(([line, meaning]) => [line.replaceAll(/"[^"]*"|\S+/g, quoteList), meaning] as const);
  const width = Math.max(...typed.map(([commandLine]) => commandLine.length));
  const lines = typed.map(([commandLine, meaning]) => `  storm-lab ${commandLine.padEnd(width)}  ${meaning[language]}`);
  return `\n${t("examples")}\n${lines.join("\n")}`;
}

function buildOption(spec: OptionSpec | GlobalOptionSpec, { language, t }: HelpContext): Option {
  const variable = "env" in spec ? spec.env : undefined;
  const notes = [
    ...(spec.javaOnly === true ? [t("javaOnly")] : []),
    ...(spec.notForJava === undefined ? [] : [t("notForJava")]),
    ...(spec.choices === undefined ? [] : [t("choices", { choices: spec.choices.join(", ") })]),
    ...(spec.default === undefined ? [] : [t("preset", { preset: String(spec.default) })]),
    ...(variable === undefined ? [] : [t("variable", { variable })]),
  ];
  const option = new Option(spec.flags, withNotes(spec.summary[language], notes, language));
  if (variable !== undefined) option.env(variable);
  if (spec.default !== undefined) option.default(spec.default);
  if (spec.choices !== undefined) option.choices(spec.choices);
  if (spec.repeatable === true) option.argParser((value, before: string[] | undefined) => [...(before ?? []), value]);
  return option;
}

/** Appends notes to the summary in parentheses, merging them into trailing parentheses if there are any. */
function withNotes(summary: string, notes: readonly string[], language: Language): string {
  if (notes.length === 0) return summary;
  const [open, between, close] = language === "zh" ? ["（", "；", "）"] : [" (", "; ", ")"];
  const before = summary.endsWith(close) ? `${summary.slice(0, -1)}${between}` : `${summary}${open}`;
  return `${before}${notes.join(between)}${close}`;
}

function acceptsExtraArgs({ takesRest = false, takesLine = false }: CommandSpec): boolean {
  return takesRest || takesLine;
}

function toCommandInput(command: Command, spec: CommandSpec): ParsedInput {
  const declared = command.registeredArguments;
  return {
    args: parseArguments(spec, command.processedArgs),
    options: parseOptions(spec, collectOptions(command)),
    rest: acceptsExtraArgs(spec) ? command.args.slice(declared.length) : [],
  };
}

/**
 * Returns the option values of a command and its parents. If both declare an option, commander stores its value in the
 * parent.
 */
function collectOptions(command: Command): Record<string, RawValue> {
  const options = { ...command.opts() };
  for (let above = command.parent; above?.parent; above = above.parent) {
    for (const name of command.options.map((option) => option.attributeName())) {
      if (above.getOptionValueSource(name) === "cli") options[name] = above.getOptionValue(name);
    }
  }
  return options;
}
