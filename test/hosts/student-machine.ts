/**
 * A student's machine with the executable, and a target for a cluster: local, in containers, or on three bare hosts.
 * Hosts and containers cannot see its home folder.
 */
import { rm, symlink, writeFile } from "node:fs/promises";
import { userInfo } from "node:os";
import { join } from "node:path";
import { createTemporaryDirectory, type RunningProcess, startProcess } from "../kit/index.ts";
import { TestTerminal } from "../tui/terminal.ts";
import { startContainerLab } from "./container-lab.ts";
import { program, startNamedHosts } from "./control-machine.ts";
import { prepareHome } from "./home-override.ts";
import { hostUser } from "./ssh-hosts.ts";

export type Target = "processes" | "containers" | "ssh";

export interface StudentMachine extends AsyncDisposable {
  /** The home folder, as the test sees it. */
  readonly home: string;
  /** The executable's path, for use with `start`. */
  readonly program: string;
  /** Runs a command in the home folder, without a terminal. */
  start(...argv: readonly string[]): RunningProcess;
  /** Runs storm-lab in a terminal of 120 × 34. */
  openTerminal(...args: readonly string[]): TestTerminal;
}

export const terminalSize = { columns: 120, rows: 34 };

export async function startStudentMachine(target: Target): Promise<StudentMachine> {
  await using stack = new AsyncDisposableStack();
  const { home, prefix } = await startTarget(target, stack);
  await rm(join(home, "cluster.yaml"), { force: true });
  // Storm's jars are not downloaded again.
  if (target !== "containers") await symlink(join(userInfo().homedir, ".m2"), join(home, ".m2"));
  const unset = ["STORM_LAB_HOME", "STORM_LAB_CLUSTER", "CI"].flatMap((name) => ["-u", name]);
  const words = [...unset, `HOME=${home}`, "LC_ALL=C.UTF-8", ...prefix];
  const owned = stack.move();
  return {
    home,
    program,
    start: (...argv) => startProcess("env", [...words, ...argv], { cwd: home }),
    openTerminal: (...args) => new TestTerminal(["env", ...words, program, ...args], {}, terminalSize, home),
    [Symbol.asyncDispose]: () => owned.disposeAsync(),
  };
}

/**
 * Starts the target's machines. The returned `prefix` holds the extra `env` arguments that a command needs to reach
 * them.
 */
async function startTarget(target: Target, stack: AsyncDisposableStack) {
  if (target === "processes") return { home: stack.use(await createTemporaryDirectory()).path, prefix: [] };
  if (target === "containers") {
    const { engine, folder } = stack.use(await startContainerLab());
    return { home: folder.path, prefix: [`DOCKER_HOST=${engine.environment.DOCKER_HOST}`, ...engine.commandPrefix] };
  }
  const { localHome } = stack.use(await startNamedHosts());
  await writeFile(join(localHome, ".ssh", "config"), `Host node*\n  User ${hostUser.name}\n`);
  return { home: localHome, prefix: prepareHome(localHome) };
}
