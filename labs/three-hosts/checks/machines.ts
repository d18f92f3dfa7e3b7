/** Runs commands on the student's three machines with the same `ssh` that the student types. */
import type { FolderCheckContext, Observation } from "storm-lab/lab";

type Runtime = FolderCheckContext["runtime"];

export const machines = ["node1", "node2", "node3"] as const;
/** The folder of storm-lab on the machines, as cluster.yaml and the scripts name it. */
export const home = "/opt/storm-lab";

export interface SshResult {
  readonly name: string;
  /** The SSH failure, or null if the script ran. */
  readonly trouble: SshProblem | null;
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

type SshProblem = "unnamed" | "refused" | "silent" | "changed" | "unseen" | "password" | "other";

const connectSeconds = 3;
/** The exit code of ssh when it cannot log in. */
const sshFailed = 255;
const troubles: readonly (readonly [RegExp, SshProblem])[] = [
  [/Could not resolve hostname/, "unnamed"],
  [/Connection refused/, "refused"],
  [/timed out|No route to host|unreachable/, "silent"],
  [/IDENTIFICATION HAS CHANGED/, "changed"],
  [/Host key verification failed/, "unseen"],
  [/Permission denied/, "password"],
];
/**
 * The retry delay after a failed login. Frequent failures would lock out the student too, because sshd adds a 5 s
 * penalty for each (PerSourcePenalties in sshd_config).
 */
const failedLoginMs = 10_000;
const failedLogins = new Map<string, { readonly atMs: number; readonly result: SshResult }>();

export async function runRemote({ clock, processes }: Runtime, name: string, script: string): Promise<SshResult> {
  const failed = failedLogins.get(name);
  if (failed !== undefined && clock.monotonicMs() - failed.atMs < failedLoginMs) return failed.result;
  const options = ["-n", "-o", "BatchMode=yes", "-o", `ConnectTimeout=${connectSeconds}`];
  const child = await processes.spawn({ program: "ssh", args: [...options, name, script], output: "pipe" });
  const output = { stdout: "", stderr: "" };
  child.onOutput((stream, line) => {
    output[stream] += `${line}\n`;
  });
  const { code } = await child.exited;
  const trouble =
    code === sshFailed ? (troubles.find(([pattern]) => pattern.test(output.stderr))?.[1] ?? "other") : null;
  const result = { name, trouble, code, ...output };
  if (trouble === "password") failedLogins.set(name, { atMs: clock.monotonicMs(), result });
  return result;
}

export function runOnAll(runtime: Runtime, script: string): Promise<SshResult[]> {
  return Promise.all(machines.map((name) => runRemote(runtime, name, script)));
}

/** Describes the SSH problem of the first unreachable machine, or returns null if all are reachable. */
export function findSshProblem(answers: readonly SshResult[]): Observation | null {
  for (const answer of answers) {
    const { name, trouble } = answer;
    if (trouble === "other")
      return {
        reason: "ssh-failed",
        en: `${name}: ${getLastLine(answer.stderr)}`,
        zh: `${name}：${getLastLine(answer.stderr)}`,
      };
    if (trouble !== null) return problemTexts[trouble](name);
  }
  return null;
}

export function getLastLine(text: string): string {
  return text.trimEnd().split("\n").at(-1) ?? "";
}

const problemTexts: Readonly<Record<Exclude<SshProblem, "other">, (name: string) => Observation>> = {
  unnamed: (name) => ({
    reason: "ssh-unknown-host",
    en: `host name ${name} does not resolve on this machine`,
    zh: `这台机器不认识 ${name}`,
  }),
  refused: (name) => ({
    reason: "ssh-refused",
    en: `no SSH server is accepting connections on ${name}`,
    zh: `${name} 上没有 SSH 服务器应答`,
  }),
  silent: (name) => ({ reason: "ssh-no-response", en: `${name} is not responding`, zh: `${name} 没有应答` }),
  changed: (name) => ({
    reason: "ssh-key-changed",
    en: `the host key of ${name} has changed. Run \`ssh-keygen -R ${name}\``,
    zh: `${name} 不是 ssh 记得的那台机器：ssh-keygen -R ${name}`,
  }),
  unseen: (name) => ({
    reason: "ssh-key-unknown",
    en: `the host key of ${name} is not in known_hosts yet`,
    zh: `ssh 还没有见过 ${name}`,
  }),
  password: (name) => ({ reason: "ssh-password", en: `${name} still asks for a password`, zh: `${name} 要求输入密码` }),
};
