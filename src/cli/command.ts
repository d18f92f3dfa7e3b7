/**
 * Defines what a command is. Each command is one file in `commands/` and one line in `command-table.ts`.
 * The file holds the texts for help, and imports the code that does the work only when the command runs.
 */

import type { ResidentCompile } from "../java/build/index.ts";
import type { Language, Text } from "../platform/i18n/index.ts";
import type { RealRuntimeOptions, Runtime } from "../runtime/index.ts";
import type { ErrorClaim, ExitClaim } from "./crash-handler.ts";

export interface CommandSpec {
  readonly name: string;
  /** One line for the list of commands. */
  readonly summary: Text;
  /** More lines for `storm-lab help NAME`. */
  readonly description?: Text;
  /** The heading under which `help --all` lists it. `command-table.ts` sets it. */
  readonly helpGroup?: Text;
  /** True means that the command is not in the list, because only the program itself starts it. */
  readonly hidden?: boolean;
  /**
   * Help and docs/commands.md show them, and a test parses each.
   * Hidden commands and commands without `run` may have none.
   */
  readonly examples?: readonly ExampleSpec[];
  readonly args?: readonly ArgumentSpec[];
  readonly options?: readonly OptionSpec[];
  /**
   * True means that the words after the first argument are passed on as `rest`, except options of the
   * command in their long form.
   */
  readonly takesRest?: boolean;
  /** Options of related commands that must not go into the rest, by keys such as `-w, --workers`. Default: none. */
  readonly refuses?: Readonly<Record<string, Refusal>>;
  /** True means that the command offers to download a missing JDK, and then runs again from its beginning. */
  readonly offersJdk?: boolean;
  /** True means that what follows the first argument is a command line for another program, and `rest` is all of it. */
  readonly takesLine?: boolean;
  /** A command with subcommands may also have a `run`, for a call without a subcommand. */
  readonly subcommands?: readonly CommandSpec[];
  /** May resolve with an exit code. A thrown error decides the exit code itself. */
  readonly run?: (context: CommandContext, input: ParsedInput) => Promise<number | undefined> | Promise<void>;
}

/** The words after `storm-lab`, and what the example does. */
export type ExampleSpec = readonly [words: string, meaning: Text];

export interface ArgumentSpec {
  /** `<file>`, or `[server]` if it may be omitted, or `[servers...]` if there may be several. */
  readonly name: string;
  readonly summary: Text;
  /** Converts and checks the value. Without it the value is a string. */
  readonly type?: ValueType<unknown>;
  /** What a shell completes it with. */
  readonly completes?: CompletionKind;
}

/** The kinds of values that a shell can complete. */
export type CompletionKind = "file" | "cluster" | "process" | "topology" | "error-code";

export interface OptionSpec {
  /**
   * Such as `-w, --workers <count>`, or `--background` for a switch.
   * With `takesRest`, `--cluster [name]` may lack its value, which is then empty.
   */
  readonly flags: string;
  /**
   * Another program's spelling, such as zkCli's `-server`.
   * It stands for the long flag, also if a global option is spelt the same.
   */
  readonly alias?: string;
  readonly summary: Text;
  /** Converts and checks the value. Without it the value is a string, or a boolean for a switch. */
  readonly type?: ValueType<unknown>;
  /** It is converted like a value that the user has typed. */
  readonly default?: string | number;
  /** Other values are an error. */
  readonly choices?: readonly string[];
  /** What a shell completes the value with. A `<file>` or `<folder>` does not need it. */
  readonly completes?: CompletionKind;
  /** True means that the option may be given several times, and its value is a list. */
  readonly repeatable?: boolean;
  /**
   * True means that the option stays in `rest`, and whoever gets `rest` reads it. Help and completion still show it.
   */
  readonly passedOn?: boolean;
}

/** Why an option cannot be used. */
export interface Refusal {
  readonly why: Text;
  /** Default: leave it out, or give it to the program. */
  readonly hint?: Text;
}

/** The type of an option or argument. `commands/option-values.ts` has the common ones. */
export interface ValueType<T> {
  /** `name` is the long flag or the argument's name, for the error. Throws SL-COMMAND-VALUE. */
  parse(text: string, name: string): T;
}

/** The converted values of any command. `defineCommand` gives one command's `run` their exact types. */
export interface ParsedInput {
  readonly args: Readonly<Record<string, unknown>>;
  readonly options: Readonly<Record<string, unknown>>;
  readonly rest: readonly string[];
}

export type OutputFormat = "text" | "json" | "ndjson";

/** The options that every command takes. */
export interface GlobalOptions {
  /** The format of standard output. */
  readonly output: OutputFormat;
  /** True means that errors show stack traces. */
  readonly verbose: boolean;
  /** True means that storm-lab's own output has only ASCII characters. */
  readonly ascii: boolean;
  /** The language of texts for people. */
  readonly language: Language;
}

/** One of the two output streams. */
export interface Terminal {
  write(text: string): void;
  /** Returns `text` in a colour, or unchanged if colours are off. */
  style(colour: Colour, text: string): string;
  /** True means that a person looks at it, so tables may be redrawn. */
  readonly interactive: boolean;
  /** Hides the cursor. It is shown again whenever the process ends, for whatever reason. */
  hideCursor(): void;
  showCursor(): void;
  /** Shows the cursor of a terminal, also if another process has hidden it. */
  resetCursor(): void;
  readonly columns: number;
  readonly rows: number;
}

export type Colour = "bold" | "dim" | "red" | "green" | "yellow" | "blue" | "cyan";

export interface CommandContext {
  readonly globals: GlobalOptions;
  readonly stdout: Terminal;
  readonly stderr: Terminal;
  /**
   * Aborted by the first Ctrl-C or SIGTERM, when the terminal is closed, and when nobody reads the output any more.
   * The command then ends in an orderly way and returns, and the exit code tells of the interruption.
   * A second Ctrl-C ends the process at once.
   */
  readonly interrupted: AbortSignal;
  /** Only a run of `dev` has it: the Java compiler that outlasts the runs. */
  readonly residentCompile?: ResidentCompile;
  /**
   * For commands that run other people's code: `claim` is asked about each uncaught error before it ends the process.
   */
  claimErrors(claim: ErrorClaim): void;
  /** For the same commands: `claim` is called when such code ends the process. Null takes it back. */
  claimExit(claim: ExitClaim | null): void;
  /**
   * Adds to a command line the options that lead to the cluster of this command, or to `cluster`.
   * Null means the only one.
   */
  formatCommand(commandLine: string, cluster?: string | null): string;
  /**
   * Opens the real runtime of this process. It may be called only once.
   * `name` is the process's name in logs, such as `nimbus`.
   */
  openRuntime(options: Omit<RealRuntimeOptions, "self">): Runtime;
}
