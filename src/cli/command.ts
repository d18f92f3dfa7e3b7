/**
 * Defines what a command is. Each command is one file in `commands/` and one line in `command-table.ts`.
 * The file holds the texts for help, and imports the code that does the work only when the command runs.
 */

import type { ResidentCompile } from "../java/build/index.ts";
import type { Language, Text } from "../platform/i18n/index.ts";
import type { RealRuntimeOptions, Runtime } from "../runtime/index.ts";
import type { ErrorClaim, ExitClaim } from "./crash-handler.ts";
import type { StatusLine } from "./status-line.ts";

export interface CommandSpec {
  readonly name: string;
  /** One line for the list of commands. */
  readonly summary: Text;
  /** More lines for `storm-lab help NAME`. */
  readonly description?: Text;
  /** The heading under which `help --all` lists the command. Set by `command-table.ts`. */
  readonly helpGroup?: Text;
  /** Omits the command from the help. For internal commands that only storm-lab itself starts. */
  readonly hidden?: boolean;
  /**
   * Examples for the help and docs/commands.md; a test parses each. Optional for hidden commands and those without
   * `run`.
   */
  readonly examples?: readonly ExampleSpec[];
  readonly args?: readonly ArgumentSpec[];
  readonly options?: readonly OptionSpec[];
  /** If true, everything after the first argument goes into `rest`, except the command's own long options. */
  readonly takesRest?: boolean;
  /**
   * Options of related commands that this command rejects instead of adding them to `rest`. Each key has the form `-w,
   * --workers`.
   */
  readonly refuses?: Readonly<Record<string, Refusal>>;
  /** If true, the command offers to download a missing JDK, and then restarts. */
  readonly offersJdk?: boolean;
  /** Treats everything after the first argument as another program's command line, and puts all of it in `rest`. */
  readonly takesLine?: boolean;
  /** A command with subcommands may also have a `run`, for a call without a subcommand. */
  readonly subcommands?: readonly CommandSpec[];
  /** Runs the command, and may resolve with an exit code. If it throws, the error determines the exit code. */
  readonly run?: (context: CommandContext, input: ParsedInput) => Promise<number | undefined> | Promise<void>;
}

/** The arguments after `storm-lab`, and a description of the example. */
export type ExampleSpec = readonly [words: string, meaning: Text];

export interface ArgumentSpec {
  /** `<file>`, or `[server]` if it may be omitted, or `[servers...]` if there may be several. */
  readonly name: string;
  readonly summary: Text;
  /** Converts and checks the value. Without it the value is a string. */
  readonly type?: ValueType<unknown>;
  /** The kind of value that shell completion suggests. */
  readonly completes?: CompletionKind;
}

/** The kinds of values that a shell can complete. */
export type CompletionKind = "file" | "cluster" | "process" | "topology" | "error-code";

export interface OptionSpec {
  /**
   * The option's syntax, such as `-w, --workers <count>`, or `--background` for a switch. In a command with
   * `takesRest`, an omitted optional value (as in `--cluster [name]`) is parsed as an empty string.
   */
  readonly flags: string;
  /** Another program's spelling of the long flag, such as zkCli's `-server`. Takes precedence over global options. */
  readonly alias?: string;
  readonly summary: Text;
  /** Converts and checks the value. Without it the value is a string, or a boolean for a switch. */
  readonly type?: ValueType<unknown>;
  /** The default, which is parsed like a value from the command line. */
  readonly default?: string | number;
  /** The allowed values. */
  readonly choices?: readonly string[];
  /** The kind of value that shell completion suggests. Inferred for `<file>` and `<folder>`. */
  readonly completes?: CompletionKind;
  /** True means that the option may be given several times, and its value is a list. */
  readonly repeatable?: boolean;
  /** Leaves the option in `rest`, for the consumer of `rest` to parse. Help and completion still show it. */
  readonly passedOn?: boolean;
  /** True if only a Java program can use the option. The help says so, and other programs get an error. */
  readonly javaOnly?: boolean;
  /** Why a Java program cannot use the option. The help marks it, and a Java program gets an error with this reason. */
  readonly notForJava?: Text;
}

/** Why an option cannot be used. */
export interface Refusal {
  readonly why: Text;
  /** The default hint tells the user to omit the option, or to pass it to their own program. */
  readonly hint?: Text;
}

/** The type of an option or argument. `commands/shared/option-values.ts` has the common ones. */
export interface ValueType<T> {
  /** Converts the text. `name` is the flag or argument name for the error message. Throws SL-COMMAND-VALUE. */
  parse(text: string, name: string): T;
}

/** The parsed arguments and options, untyped. `defineCommand` gives each command's `run` the exact types. */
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
  readonly language: Language;
}

/** Standard output or standard error. */
export interface Terminal {
  write(text: string): void;
  /** Returns `text` in a colour, or unchanged if colours are off. */
  style(colour: Colour, text: string): string;
  /** True if the stream is a terminal, so that tables can be redrawn. */
  readonly interactive: boolean;
  /** Hides the cursor. It is shown again whenever the process ends, for whatever reason. */
  hideCursor(): void;
  showCursor(): void;
  /** Shows the cursor of a terminal, even if another process has hidden it. */
  resetCursor(): void;
  readonly columns: number;
  readonly rows: number;
}

export type Colour = "bold" | "dim" | "red" | "green" | "yellow" | "blue" | "cyan";

export interface CommandContext {
  readonly globals: GlobalOptions;
  /** All top-level commands, for shell completion and the dashboard's command line. */
  readonly commandTable: readonly CommandSpec[];
  readonly stdout: Terminal;
  readonly stderr: Terminal;
  /** Shows the phase of a wait. `phases.ts` lists the commands for which its clock runs from the start. */
  readonly status: StatusLine;
  /**
   * Aborted by the first Ctrl-C or SIGTERM, or when the terminal or the output pipe is closed. The command then shuts
   * down gracefully, and the exit code indicates the interruption. A second Ctrl-C exits immediately.
   */
  readonly interrupted: AbortSignal;
  /** The Java compiler that `dev` or a lab keeps alive between runs. Undefined elsewhere. */
  readonly residentCompile?: ResidentCompile;
  /** Lets a command that runs user code handle an uncaught error before the error terminates the process. */
  claimErrors(claim: ErrorClaim): void;
  /** Registers a callback for when user code exits the process. Null removes the callback. */
  claimExit(claim: ExitClaim | null): void;
  /**
   * Appends the options that select `cluster` to a command line. By default, that is the cluster of the running
   * command. Null stands for the only existing cluster.
   */
  formatCommand(commandLine: string, cluster?: string | null): string;
  /**
   * Opens the real runtime of this process. It may be called only once.
   * `name` is the process's name in logs, such as `nimbus`.
   */
  openRuntime(options: Omit<RealRuntimeOptions, "self">): Runtime;
}
