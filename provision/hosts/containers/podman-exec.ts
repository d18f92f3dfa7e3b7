/**
 * Runs programs in a container with the `podman` command. Podman's API is avoided because it leaves two `conmon`
 * processes running for five minutes after each program. Source: containers.conf(5), `exit_command_delay`.
 */
import { must } from "../../../src/platform/base/index.ts";
import { runTool } from "../../../src/software/index.ts";
import type { EngineAccess } from "./engine-access.ts";
import type { Execution, OutputHandlers } from "./execution.ts";

/** Returns false if `podman` is missing or cannot see the container, for example because another user owns it. */
export async function isKnownToPodman(access: EngineAccess, container: string): Promise<boolean> {
  const args = ["container", "exists", container];
  return (await runTool(access.runtime, "podman", args, () => {}, getPathVariable(access)))?.code === 0;
}

/** Runs a program. `env` has `NAME=value` entries, of which only the names appear on the command line. */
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
    // Otherwise Podman would treat Ctrl-P Ctrl-Q in the input as its detach sequence.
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
