/** Implements `Host` over SSH. */
import { quoteShellArg } from "../../../src/platform/base/index.ts";
import type { ConnectOptions, Runtime, Socket } from "../../../src/runtime/index.ts";
import type { Host, RunOptions, RunResult, UploadOptions, UserTerminal } from "../../site/host.ts";
import { buildShellCommand, joinTerminal } from "../shell.ts";
import { uploadFile } from "../upload.ts";
import { runCommand } from "./command.ts";
import { type ConnectContext, type Connection, connect, openChannel } from "./connection.ts";
import { fileRefusedError, passwordExpiredError } from "./errors.ts";
import { connectFrom } from "./forwarded-socket.ts";
import type { Channel } from "./library.ts";
import type { Target } from "./resolved-target.ts";
import { type LocalUser, resolveTarget, type SshEntry } from "./target.ts";

/**
 * Without `askSecret`, passwords and passphrases cannot be used. Without `acceptHostKey`, unknown hosts are rejected.
 */
export interface SshHostOptions extends SshEntry, Partial<ConnectContext> {
  readonly runtime: Runtime;
  readonly name: string;
  /**
   * STORM_LAB_HOME on the host, relative to the user's home folder. It is created when it is missing.
   * Default `.storm-lab`.
   */
  readonly home?: string;
  readonly localUser: LocalUser;
  /** An address to connect to in place of the host's own. The machine there must have the host's known key. */
  readonly connectTo?: string;
}

/** A shell survives an outage, such as a change of Wi-Fi, because its programs would end with it. */
const shellSilenceSecs = 60;
/** On a slow link, the host may send nothing while it waits for the next 100 kB of an upload. */
const uploadSilenceSecs = 15;

export async function openSshHost(options: SshHostOptions): Promise<Host> {
  const { runtime, home = ".storm-lab", askSecret = async () => null, acceptHostKey = async () => false } = options;
  const usual = await resolveTarget(runtime, options.localUser, options);
  const { connectTo } = options;
  const target = connectTo === undefined ? usual : { ...usual, host: connectTo, strictHostKeyChecking: "yes" as const };
  const connection = await connect({ ...options, askSecret, acceptHostKey }, target);
  try {
    return new SshHost(runtime, connection, target.host, await makeHome(runtime, connection, target, home));
  } catch (error) {
    await connection[Symbol.asyncDispose]();
    throw error;
  }
}

/** Creates the home folder on the host, and returns its absolute path. */
async function makeHome(runtime: Runtime, connection: Connection, target: Target, home: string): Promise<string> {
  const script = 'cd && mkdir -p -- "$1" && cd -- "$1" && pwd';
  const { code, stdout, stderr } = await runCommand(runtime, connection, ["sh", "-c", script, "sh", home], {});
  if (code === 0) return stdout.trimEnd();
  // Source: do_child and do_pwchange in session.c of OpenSSH.
  if (stderr.includes("Password change required")) throw passwordExpiredError(target);
  const reason = (stderr.trim() || stdout.trim()).split("\n").at(-1) ?? "";
  throw fileRefusedError(connection.name, home, {
    why: { en: `the host reported: ${reason}`, zh: `主机报错：${reason}` },
    hint: {
      en: "set home: in cluster.yaml to a folder that this user can write to, or log in as another user",
      zh: "请将 cluster.yaml 中的 home: 改为该用户可写的文件夹，或改用其他用户登录",
    },
  });
}

class SshHost implements Host {
  readonly name: string;
  readonly address: string;
  readonly home: string;
  readonly #runtime: Runtime;
  readonly #connection: Connection;

  constructor(runtime: Runtime, connection: Connection, address: string, home: string) {
    this.name = connection.name;
    this.address = address;
    this.home = home;
    this.#runtime = runtime;
    this.#connection = connection;
  }

  get isLost(): boolean {
    return this.#connection.over.aborted;
  }

  run(argv: readonly string[], options: RunOptions = {}): Promise<RunResult> {
    return runCommand(this.#runtime, this.#connection, argv, options);
  }

  async openShell(terminal: UserTerminal): Promise<number | null> {
    const { columns: cols, rows } = terminal.size();
    const command = buildShellCommand(this.home).map(quoteShellArg).join(" ");
    const ended = Promise.withResolvers<number | null>();
    const channel = await openChannel<Channel>(this.#runtime, this.#connection, (client, got) =>
      client.exec(command, { pty: { term: terminal.type, cols, rows } }, (error, opened) => got(error, () => opened)),
    );
    channel.on("close", (code?: number | null) => ended.resolve(code ?? null));
    const joined = joinTerminal(channel, terminal, (size) => channel.setWindow(size.rows, size.columns, 0, 0));
    await this.#connection.tolerate(shellSilenceSecs, joined);
    return ended.promise;
  }

  connect(options: ConnectOptions): Promise<Socket> {
    return connectFrom(this.#runtime, this.#connection, options);
  }

  upload(local: string, remote: string, options: UploadOptions = {}): Promise<void> {
    return this.#connection.tolerate(uploadSilenceSecs, uploadFile(this.#runtime, this, local, remote, options));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#connection[Symbol.asyncDispose]();
  }
}
