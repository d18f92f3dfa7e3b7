/**
 * Runs a module on a newer Node as a child process that shares this process's terminal, signals and exit status. A
 * child is needed because Node 20 has no `execve`.
 */
import { spawn } from "node:child_process";
import { constants } from "node:os";
import { lifelineVariable } from "./lifeline.mjs";

const forwarded = ["SIGINT", "SIGTERM", "SIGQUIT", "SIGUSR2"];

/**
 * Runs `args` (a module and its arguments) on the Node at `node`, and exits with the child's status. `onFailure` is
 * called if the child cannot be started.
 *
 * Ctrl-C reaches both processes, and this process waits for the child to clean up. A signal sent only to this process
 * is forwarded. If this process is killed, the child exits too.
 */
export function relay(node, args, onFailure) {
  const child = spawn(node, ["--import", new URL("./lifeline.mjs", import.meta.url).href, ...args], {
    stdio: ["inherit", "inherit", "inherit", "pipe"],
    env: { ...process.env, [lifelineVariable]: String(process.pid) },
  });
  // Windows delivers console signals to both processes, and `kill` would terminate the child immediately.
  const forward = (signal) => process.platform !== "win32" && child.kill(signal);
  // Node resets the SIGHUP setting that nohup made, so ignore SIGHUP unless the output is a terminal.
  const hangup = process.stdout.isTTY ? () => forward("SIGHUP") : () => {};
  for (const signal of forwarded) process.on(signal, () => forward(signal));
  process.on("SIGHUP", hangup);
  child.on("error", onFailure);
  child.on("exit", (code, signal) => {
    if (signal === null) process.exit(code ?? 1);
    for (const name of [...forwarded, "SIGHUP"]) process.removeAllListeners(name);
    process.exitCode = 128 + (constants.signals[signal] ?? 0);
    process.kill(process.pid, signal);
  });
}
