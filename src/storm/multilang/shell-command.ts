/** Describes the command that starts a component's subprocess. */
import { isAbsolute } from "../../platform/base/paths.ts";

export interface ShellCommand {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  /** True if the process runs in the topology's `resources` folder, false if in the worker's working directory. */
  readonly inResources: boolean;
}

export function createShellCommand(args: readonly string[]): ShellCommand {
  return { args, env: {}, inResources: true };
}

/** Converts the command to Thrift's ShellComponent, or returns undefined if that struct cannot represent it. */
export function toShellComponent({ args, env, inResources }: ShellCommand): readonly [string, string] | undefined {
  const [command, script, ...more] = args;
  if (command === undefined || script === undefined || more.length > 0) return undefined;
  // Apache Storm drops the execute permission of files in `resources`, so storm-lab has to launch such a program.
  if (command.includes("/") && !isAbsolute(command)) return undefined;
  return inResources && Object.keys(env).length === 0 ? [command, script] : undefined;
}
