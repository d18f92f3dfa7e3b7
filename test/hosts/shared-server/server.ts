/** A university's server: one host like CentOS 7, with an account for each student and one installation for all. */
import { execFileSync } from "node:child_process";
import { appendFile, cp } from "node:fs/promises";
import { join } from "node:path";
import { must } from "../../../src/platform/base/index.ts";
import {
  type RunningProcess,
  repositoryRoot,
  startProcess,
  testLanguage,
  timeouts,
  waitForOutput,
} from "../../kit/index.ts";
import { startKnownHosts } from "../control-machine.ts";
import type { SshHostMachine, SshHosts } from "../ssh-hosts.ts";

export interface Account {
  readonly name: string;
  readonly uid: number;
  /** The home folder, as a path on the test's machine. */
  readonly home: string;
  /** Logs in over SSH, and runs a script in a login shell that stops at the first error. */
  start(script: string): RunningProcess;
  /** Like `start`, but returns the output, and throws unless the script succeeds. */
  run(script: string): Promise<string>;
}

export interface SharedServer extends AsyncDisposable {
  readonly host: SshHostMachine;
  readonly root: Account;
  readonly students: readonly Account[];
  /** A folder that the test's machine and the server both have at this path. */
  readonly shared: string;
  /** The topology file of lab 2's solution, which takes `--input FILE`. */
  readonly wordCount: string;
}

const firstUid = 61_001;

/** Starts a server without storm-lab. The homes are readable by everyone, so they protect nothing by themselves. */
export async function startSharedServer(studentCount: number): Promise<SharedServer> {
  await using stack = new AsyncDisposableStack();
  const lab = stack.use(await startKnownHosts({ system: "centos7" }, 1));
  const host = must(lab.hosts[0], "the server");
  const students = Array.from({ length: studentCount }, (_, index) => {
    const name = `student${index + 1}`;
    return createAccount(lab, name, firstUid + index, join(host.disk, "home", name));
  });
  for (const student of students) await addAccount(host, student);
  const root = createAccount(lab, "root", 0, join(host.disk, "root"));
  const { shared } = lab;
  await cp(join(repositoryRoot, "src/examples/word-count"), join(shared, "word-count"), { recursive: true });
  const wordCount = join(shared, "word-count/topology.ts");
  const owned = stack.move();
  return { host, root, students, shared, wordCount, [Symbol.asyncDispose]: () => owned.disposeAsync() };
}

/** Does the administrator's steps of docs/shared-server.md. `bundle` must be a path in `server.shared`. */
export async function installForClass({ root }: SharedServer, bundle: string): Promise<void> {
  await root.run(`tar xf ${bundle} storm-lab; ./storm-lab bundle import ${bundle} --into /opt/storm-lab`);
}

function createAccount({ hosts: [host], localHome }: SshHosts, name: string, uid: number, home: string): Account {
  const keys = ["-i", join(localHome, ".ssh/id_ed25519"), "-o", `UserKnownHostsFile=${localHome}/.ssh/known_hosts`];
  const login = ["-F", "none", "-q", "-T", ...keys, `${name}@${host?.address}`];
  const start = (script: string) =>
    startProcess("ssh", [...login, "bash -les"], {
      // The braces make the shell read the whole script first, so that no command can consume a part of it.
      input: `{ export PATH=/opt/storm-lab:$PATH LANG=en_US.UTF-8 STORM_LAB_LANG=${testLanguage}; ${script}\n} </dev/null\n`,
    });
  return { name, uid, home, start, run: (script) => waitForOutput(start(script), timeouts.test) };
}

async function addAccount({ disk }: SshHostMachine, { name, uid, home }: Account): Promise<void> {
  const etc = join(disk, "..", "etc");
  await appendFile(join(etc, "passwd"), `${name}:x:${uid}:${uid}::/home/${name}:/bin/bash\n`);
  await appendFile(join(etc, "group"), `${name}:x:${uid}:\n`);
  await appendFile(join(etc, "shadow"), `${name}:*:1::::::\n`);
  await cp(join(disk, "root", ".ssh"), join(home, ".ssh"), { recursive: true });
  execFileSync("chown", ["-R", `${uid}:${uid}`, home]);
}
