/** The entry point of `storm-lab`: parses the command line, runs one command, and exits with its exit code. */

import { exitCodes, reportPhasesVariable, shellKind } from "../platform/base/index.ts";
import { resolve } from "../platform/base/paths.ts";
import {
  createRealRuntime,
  getSelfCommand,
  hasOwnConsole,
  isSingleFile,
  type RealRuntimeOptions,
  type Runtime,
} from "../runtime/index.ts";
import { adaptAdvice } from "./advice.ts";
import { resolveHintOptions, withClusterOptions } from "./cluster-options.ts";
import type { CommandContext, ParsedInput } from "./command.ts";
import { commandTable } from "./command-table.ts";
import { version } from "./commands/administrators/version.ts";
import { getCommandTranslator, warn } from "./commands/shared/texts.ts";
import { installCrashHandler } from "./crash-handler.ts";
import { type Interruption, interruptedExitCode, watchForInterruption } from "./interruption.ts";
import { findFirstPhase } from "./phases.ts";
import { parseCommandLine, parseGlobalsForError } from "./program.ts";
import { rejectRefusedOptions } from "./refused-options.ts";
import { getExitCode, renderError } from "./render-error.ts";
import { expandAliases, findMisplacedShortOptions } from "./reorder-args.ts";
import { useSharedInstall } from "./shared-install.ts";
import { getShellCommand } from "./shell.ts";
import { StatusLine } from "./status-line.ts";
import { openTerminal } from "./terminal.ts";

const argv = process.argv.slice(2);
const allowColours = !argv.includes("--no-color");
const errorGlobals = parseGlobalsForError(expandAliases(argv, commandTable), process.env);
// Open the status line first, so that it sees what the terminals write.
const status = openStatusLine();
const stdout = openTerminal(process.stdout, allowColours);
const stderr = openTerminal(process.stderr, allowColours);
const lastResort = installCrashHandler(process, showError);
/** The command's options, once they are parsed. */
let given: ParsedInput["options"] = {};
const interruption = watchForInterruption(process, () => performance.now(), lastResort.end);

const exitCode = await runOnce(interruption);
status.end();
// Flush first, because output that is still buffered for a pipe would be lost on exit.
await Promise.all([waitForDrain(process.stdout), waitForDrain(process.stderr)]);
lastResort.end(exitCode);

function openStatusLine(): StatusLine {
  const { env, stdout, stderr } = process;
  const hasParent = env[reportPhasesVariable] !== undefined;
  // The commands that this one starts must not report to it.
  delete env[reportPhasesVariable];
  // If standard output is a pipe, its reader may write to the same terminal.
  const canDraw = stdout.isTTY && stderr.isTTY && env.TERM !== "dumb" && errorGlobals.output === "text";
  const ownTarget = canDraw ? "terminal" : "none";
  const target = hasParent ? "parent" : ownTarget;
  return new StatusLine({
    target,
    language: errorGlobals.language,
    stdout,
    stderr,
    nowMs: () => performance.now(),
    repeat: (periodMs, callback) => {
      const timer = setInterval(callback, periodMs).unref();
      return { cancel: () => clearInterval(timer) };
    },
  });
}

function openRuntime(options: Omit<RealRuntimeOptions, "self">): Runtime {
  return createRealRuntime({ ...options, self: { command: getSelfCommand() } });
}

async function runOnce({ signal }: Interruption): Promise<number> {
  try {
    if (argv.length === 0 && shellKind === "windows" && isSingleFile() && stdout.interactive && hasOwnConsole()) {
      const { runAfterDoubleClick } = await import("./double-click.ts");
      return await runAfterDoubleClick(openRuntime({ name: "start" }), errorGlobals.language, showError);
    }
    const invocation = await parseCommandLine(argv, commandTable, version, stdout, process.env);
    if (invocation?.spec.run === undefined) return interruption.exitCode ?? 0;
    given = resolveHintOptions(invocation.spec.name, invocation.input.options, resolve);
    if (invocation.spec.hidden !== true) signal.addEventListener("abort", printCtrlCNotice);
    const { claimErrors, claimExit } = lastResort;
    const context: CommandContext = {
      globals: invocation.globals,
      commandTable,
      stdout,
      stderr,
      status,
      interrupted: signal,
      claimErrors,
      claimExit,
      formatCommand,
      openRuntime,
    };
    rejectRefusedOptions(invocation.spec, argv);
    // No warning is needed if the user has marked the program's arguments with `--`.
    if (!argv.includes("--"))
      for (const [short = "", long = ""] of findMisplacedShortOptions(invocation))
        warn(context, getCommandTranslator(context)("shortOption", { short, long }));
    // Daemons and helper processes use the links of the command that has started them.
    const { pidFile, into } = invocation.input.options;
    if (invocation.spec.hidden !== true && pidFile === undefined && into === undefined) await useSharedInstall(context);
    const phase = findFirstPhase(invocation.spec, commandTable);
    if (phase !== null) status.begin(phase);
    signal.addEventListener("abort", () => status.end());
    const run = async () => invocation.spec.run?.(context, invocation.input);
    const exitCode = await run().catch(async (error: unknown) => {
      if (invocation.spec.offersJdk !== true) throw error;
      await (await import("./commands/shared/jdk-offer.ts")).offerJdk(
        context,
        error,
        invocation.input.options.fetchJdk === true,
      );
      return run();
    });
    return interruption.exitCode ?? (typeof exitCode === "number" ? exitCode : exitCodes.done);
  } catch (error) {
    // Hide the error of an interrupted command, because the interruption caused it.
    if (interruption.exitCode !== undefined && !errorGlobals.verbose) return interruption.exitCode;
    return interruption.exitCode ?? showError(error);
  }
}

function showError(error: unknown): number {
  // `storm-lab` may not be on the PATH yet, because `npm start` explains how to add it only after a success.
  const format = (command: string) =>
    process.env.npm_command === "start" ? withShellCommand(formatCommand(command)) : formatCommand(command);
  stderr.write(renderError(error, errorGlobals, stderr, format));
  return getExitCode(error);
}

function formatCommand(commandLine: string, cluster?: string | null): string {
  const options = cluster === undefined ? given : { cluster: cluster ?? given.cluster };
  const command = withClusterOptions(commandLine, options, commandTable);
  const isThroughNpm = process.env.npm_command === "exec" || process.env.npm_lifecycle_event === "lab";
  return adaptAdvice(isThroughNpm || isSingleFile() ? withShellCommand(command) : command);
}

/** Adapts a hint for users who started storm-lab through npm or as a file, and so may lack it on the PATH. */
function withShellCommand(commandLine: string): string {
  return commandLine.replace(/^storm-lab(?= )/, () => getShellCommand());
}

/** Explains once what Ctrl-C does. Child processes of storm-lab leave this to the foreground process. */
function printCtrlCNotice(): void {
  if (interruption.exitCode !== interruptedExitCode || !stderr.interactive) return;
  stderr.write(`\n${getCommandTranslator({ globals: errorGlobals })("stopping")}\n`);
}

/** Resolves when all output is flushed, or when the pipe is closed. */
function waitForDrain(stream: NodeJS.WriteStream): Promise<void> {
  const drained = Promise.withResolvers<void>();
  if (!stream.writable) drained.resolve();
  else stream.write("", () => drained.resolve());
  return drained.promise;
}
