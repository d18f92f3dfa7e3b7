/**
 * Runs programs in a container with the command `podman`. Podman's API keeps two `conmon` processes for five minutes
 * after each program, and the command keeps none. Source: containers.conf(5), `exit_command_delay`.
 */
import { must } from "../../../src/platform/base/index.ts";
import { runTool } from "../../../src/tools/index.ts";
import type { EngineAccess, Execution, OutputHandlers } from "./engine.ts";

/**
 * False means that the command is missing, or has other containers than the engine, for example those of another user.
 */
export async function isKnownToPodman(access: EngineAccess, container: string): Promise<boolean> {
  const args = ["container", "exists", container];
  return (await runTool(access.runtime, "podman", args, () => {}, getPathVariable(access)))?.code === 0;
}

/** `env`: `NAME=value` each. Only the names are on the command line. */
export async function executeWithPodman(
  access: EngineAccess,
  container: string,
  argv: readonly string[],
  env: readonly string[],
  output: OutputHandlers,
): Promise<Execution> {
  const variables = env.map((one) => [one.slice(0, one.indexOf("=")), one.slice(one.indexOf("=") + 1)] as const);
  const names = variables.flatMap(([name]) => ["--env", name]);
  const child = await access.runtime.processes.spawn({
    program: "podman",
    // Podman would take Ctrl-P and Ctrl-Q in the input for the keys that detach.
    args: ["exec", "--interactive", "--detach-keys=", ...names, container, ...argv],
    env: { ...Object.fromEntries(variables), ...getPathVariable(access) },
    output: "talk",
  });
  const pipe = must(child.pipe, "the pipe to podman");
  let onRoom = () => {};
  let hasEnded = false;
  pipe.handle({ data: output.stdout, drain: () => onRoom(), end: () => {}, close: () => {} });
  child.onOutput((_stream, line) => output.stderr(Buffer.from(`${line}\n`)));
  const outputEnded = child.exited.then(() => {
    hasEnded = true;
    onRoom();
  });
  return {
    write: (bytes) =>
      new Promise((resolve) => {
        onRoom = resolve;
        if (hasEnded || pipe.write(bytes)) resolve();
      }),
    endInput: () => pipe.end(),
    close: () => child.signal("SIGKILL"),
    outputEnded,
    exitCode: async () => (await child.exited).code,
  };
}

function getPathVariable({ environment: { PATH } }: EngineAccess): Record<string, string> {
  return PATH === undefined ? {} : { PATH };
}
