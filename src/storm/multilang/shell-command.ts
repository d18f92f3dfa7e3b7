/** The user says how a component's process is started. */
import { isAbsolute } from "../../platform/base/paths.ts";

export interface ShellCommand {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** True means that it works in the topology's `resources`. False means that it works where the worker works. */
  readonly inResources: boolean;
}

export function createShellCommand(args: readonly string[]): ShellCommand {
  return { args, env: {}, inResources: true };
}

/**
 * Returns the form of Storm's ShellComponent, which is all that Thrift can carry.
 * Returns undefined if that form cannot hold this command.
 */
export function toShellComponent({ args, env, inResources }: ShellCommand): readonly [string, string] | undefined {
  const [command, script, ...more] = args;
  if (command === undefined || script === undefined || more.length > 0) return undefined;
  // Apache Storm cannot run a file of `resources`, since it drops the file's mode. So storm-lab starts that program.
  if (command.includes("/") && !isAbsolute(command)) return undefined;
  return inResources && Object.keys(env).length === 0 ? [command, script] : undefined;
}
