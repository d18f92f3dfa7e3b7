/** Starts a program with another home folder. `ssh` asks the system for the home folder and ignores HOME. */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type RunningProcess, startProcess } from "../kit/index.ts";

/** Bind-mounts private copies of /etc/passwd and /etc/hosts for the program and its children. */
const script = 'mount --bind "$1" /etc/passwd; mount --bind "$2" /etc/hosts; shift 2; exec "$@"';

export function startAtHome(home: string, args: readonly string[]): RunningProcess {
  const [program = "", ...prefix] = prepareHome(home);
  const env = { HOME: home, STORM_LAB_HOME: undefined, STORM_LAB_CLUSTER: undefined, NO_COLOR: "1" };
  return startProcess(program, [...prefix, ...args], { cwd: home, env });
}

/** Returns a command prefix that runs a command with this home folder. */
export function prepareHome(home: string): string[] {
  const users = join(home, "passwd");
  const hosts = join(home, "hosts");
  const lines = readFileSync("/etc/passwd", "utf8").replace(/^(root(?::[^:]*){4}):[^:]*:/m, `$1:${home}:`);
  // An earlier program may be reading the file, which is empty for a moment while it is written.
  if (!existsSync(users) || readFileSync(users, "utf8") !== lines) writeFileSync(users, lines);
  if (!existsSync(hosts)) writeFileSync(hosts, readFileSync("/etc/hosts"));
  return ["unshare", "--mount", "sh", "-ec", script, "sh", users, hosts];
}
