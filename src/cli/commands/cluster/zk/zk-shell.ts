/** The `zk` shell: runs input lines, and manages the session, the history and watch events. */

import { wrongUsageError } from "../../../../platform/base/index.ts";
import {
  type AuthInfo,
  openZooKeeper,
  type WatchHandler,
  type WatchType,
  type ZooKeeperClient,
  zkClosedError,
} from "../../../../zookeeper/index.ts";
import type { CommandContext, CommandSpec, GlobalOptions } from "../../../command.ts";
import { type Invocation, parseCommandLine } from "../../../program.ts";
import { version } from "../../administrators/version.ts";
import { badOptionError } from "../../shared/option-values.ts";
import { printResult } from "../../shared/texts.ts";
import { formatShellHelp, splitLine } from "./shell-text.ts";
import { formatJavaList, isActionName, runAction, type ZkCall } from "./zk-actions.ts";
import {
  askFourLetterWord,
  type ConnectionInput,
  explainSilence,
  toClientOptions,
  type ZkServers,
} from "./zk-servers.ts";
import type { ShellOnlyName, ZkInputs, ZkName } from "./zk-subcommands.ts";

export interface ShellOptions {
  /** The spec of the `zk` command, used to parse input lines. */
  readonly spec: CommandSpec;
  readonly input: ConnectionInput;
  readonly servers: ZkServers;
  /** Prints an asynchronous notification, possibly while the user is typing. */
  readonly notify: (text: string) => void;
}

/** The names are those of the Java client, which zkCli shows in its prompt. */
type SessionState = "CONNECTING" | "CONNECTED" | "CLOSED" | "AUTH_FAILED";
type Print = (data: object, text: string) => void;

/** The number of lines that `history` lists, including its own, as in zkCli. */
const historyShown = 11;
/** The number of lines kept for `redo`. */
export const historyMax = 1000;

const removalEvents: Readonly<Record<WatchType, string>> = {
  children: "ChildWatchRemoved",
  data: "DataWatchRemoved",
  persistent: "PersistentWatchRemoved",
  persistentRecursive: "PersistentWatchRemoved",
};

export class ZkShell implements AsyncDisposable {
  readonly #context: CommandContext;
  readonly #options: ShellOptions;
  readonly #history = new Map<number, string>();
  #servers: ZkServers;
  #client: ZooKeeperClient | null = null;
  #state: SessionState = "CLOSED";
  #lineNumber = 0;
  #printsWatches = true;
  #hasQuit = false;

  constructor(context: CommandContext, options: ShellOptions) {
    this.#context = context;
    this.#options = options;
    this.#servers = options.servers;
  }

  get prompt(): string {
    return `[zk: ${this.#servers.servers}(${this.#state}) ${this.#lineNumber}] `;
  }

  get hasQuit(): boolean {
    return this.#hasQuit;
  }

  /**
   * Connects with only the user's credentials, like zkCli. The cluster's password is not used, because it would bypass
   * every ACL.
   */
  async connect(auth: readonly AuthInfo[]): Promise<void> {
    await this.close();
    const { runtime, servers } = this.#servers;
    const client = openZooKeeper(runtime, toClientOptions(servers, auth, this.#options.input));
    this.#client = client;
    this.#state = "CONNECTING";
    client.onState((state) => {
      if (state === "connected" || state === "reconnected") this.#changeState("CONNECTED", "SyncConnected");
      else if (state === "suspended") this.#changeState("CONNECTING", "Disconnected");
      else if (state === "failed") this.#changeState("AUTH_FAILED", "AuthFailed");
      else if (state === "lost") this.#onExpiry();
    });
    await client.session().catch(async (error: unknown) => {
      throw await explainSilence(this.#servers, error);
    });
  }

  async close(): Promise<void> {
    const client = this.#client;
    this.#client = null;
    this.#state = "CLOSED";
    await client?.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** Runs one input line, and throws if its command fails. */
  async runLine(line: string): Promise<void> {
    this.#history.set(this.#lineNumber, line);
    this.#history.delete(this.#lineNumber - historyMax);
    try {
      await this.#run(line);
    } catch (error) {
      throw await explainSilence(this.#servers, error);
    } finally {
      this.#lineNumber++;
    }
  }

  /** Returns the completions (command names or paths) for the last word of a line, and that word. */
  async complete(line: string): Promise<[string[], string]> {
    const word = /\S*$/.exec(line)?.[0] ?? "";
    const isName = /^\s*(help\s+)?\S*$/.test(line);
    const names = [...(this.#options.spec.subcommands ?? []).map(({ name }) => name), "help"];
    const candidates = isName ? names.map((name) => `${name} `) : await this.#listSiblings(word);
    return [candidates.filter((candidate) => candidate.startsWith(word)).sort(), word];
  }

  async #listSiblings(path: string): Promise<string[]> {
    if (!path.startsWith("/") || this.#state !== "CONNECTED") return [];
    const prefix = path.slice(0, path.lastIndexOf("/") + 1);
    // A path that is malformed or forbidden has no completions.
    const found = await this.#client?.getChildren(prefix.slice(0, -1) || "/").catch(() => null);
    return (found?.children ?? []).map((name) => `${prefix}${name}`);
  }

  async #run(line: string): Promise<void> {
    const { stdout, globals } = this.#context;
    const { spec } = this.#options;
    const words = splitLine(line);
    if (words.length === 0 || /^(help|--help|-h|\?)$/.test(words.join(" ")))
      return stdout.write(formatShellHelp(spec.subcommands ?? [], globals.language));
    const env = { STORM_LAB_LANG: globals.language };
    const invocation = await parseCommandLine(["zk", ...words], [spec], version, stdout, env);
    if (invocation === undefined) return;
    const input = invocation.input as unknown as ZkInputs[ZkName];
    this.#refuseConnectionOptions(input);
    if (invocation.spec !== spec) await this.#dispatch(invocation, input);
  }

  async #dispatch({ spec: { name }, globals: asked }: Invocation, input: ZkInputs[ZkName]): Promise<void> {
    const { stdout } = this.#context;
    // An individual line may request JSON output.
    const globals: GlobalOptions = asked.output === "text" ? this.#context.globals : asked;
    const print: ZkCall["print"] = (data, text, zkCliText = text) => printResult({ globals, stdout }, data, zkCliText);
    if (name === "four-letter")
      return askFourLetterWord({ globals, stdout }, this.#servers, (input as ZkInputs[typeof name]).args.word);
    if (!isActionName(name)) return this.#runOwn(name as ShellOnlyName, input as ZkInputs[ShellOnlyName], print);
    // Watches that are set through a session end with it, as those of zkCli do.
    const zk = await this.#requireClient().session();
    const call: ZkCall = { zk, print, expectEvents: () => this.#onEvent, confirmDelete: async () => {} };
    await runAction(call, name, input as ZkInputs[typeof name]);
  }

  async #runOwn<Name extends ShellOnlyName>(name: Name, input: ZkInputs[Name], print: Print): Promise<void> {
    await this.#ownCommands[name](input, print);
  }

  readonly #ownCommands: {
    readonly [Name in ShellOnlyName]: (input: ZkInputs[Name], print: Print) => Promise<void> | void;
  } = {
    addauth: async ({ args }) => {
      const client = this.#requireClient();
      client.addAuth(args.scheme, args.auth);
      // The server responds in order, so an authentication failure arrives before this response.
      await client.sync("/");
    },
    getEphemerals: async ({ args }, print) => {
      const paths = [...(await this.#requireClient().getEphemerals(args.path ?? "/"))].sort();
      print({ paths }, formatJavaList(paths));
    },
    removewatches: async ({ args: { path }, options }) => {
      const type = (["children", "data"] as const).find((each) => options[each]) ?? "any";
      const removed = await this.#requireClient().removeWatches(path, { type });
      for (const event of new Set(removed.map((each) => removalEvents[each])))
        this.#printEvent("SyncConnected", event, path);
    },
    printwatches: ({ args: { state } }, print) => {
      if (state !== undefined) this.#printsWatches = state;
      else print({ printwatches: this.#printsWatches }, `printwatches is ${this.#printsWatches ? "on" : "off"}\n`);
    },
    history: (_input, print) => {
      const history = [...this.#history].slice(-historyShown).map(([number, line]) => ({ number, line }));
      print({ history }, history.map(({ number, line }) => `${number} - ${line}\n`).join(""));
    },
    redo: ({ args }) => this.#redo(args.number),
    connect: ({ args: { servers } }) => {
      if (servers !== undefined) this.#servers = { ...this.#servers, servers, clusterAuth: null };
      return this.connect([]);
    },
    close: async () => {
      if (this.#client === null) return;
      await this.close();
      this.#printEvent("Closed", "None", null);
    },
    version: (_input, print) => print({ version }, `storm-lab ${version}\n`),
    quit: () => this.#quit(),
    exit: () => this.#quit(),
  };

  #quit(): void {
    this.#hasQuit = true;
  }

  #redo(number: number): Promise<void> {
    const line = this.#history.get(number);
    // Never repeat a `redo`, which could loop forever. (A successful `redo` is stored as the command that it repeated.)
    if (line === undefined || splitLine(line).includes("redo"))
      throw badOptionError("number", `${number}`, {
        en: "the number of an earlier command, as shown by history",
        zh: "history 列出的某条命令的编号",
      });
    this.#history.set(this.#lineNumber, line);
    return this.#run(line);
  }

  #requireClient(): ZooKeeperClient {
    if (this.#client !== null) return this.#client;
    throw zkClosedError({
      what: { en: "Not connected", zh: "Not connected" },
      why: { en: "the session was closed", zh: "会话已经关闭" },
      hint: { en: "run `connect` to open a new session", zh: "运行 `connect` 建立新会话" },
    });
  }

  /**
   * Rejects connection options such as `--server`. Otherwise a line pasted from a lab would silently run on the shell's
   * servers instead of the ones that it names.
   */
  #refuseConnectionOptions({ options: { server, auth, timeout, config, cluster } }: ConnectionInput): void {
    const isSameServer = server === undefined || server === this.#servers.servers;
    if (isSameServer && auth.length === 0 && (timeout ?? config ?? cluster) === undefined) return;
    const connect = `connect ${server ?? "HOST:PORT"}`;
    throw wrongUsageError({
      what: { en: "this command requires a different session", zh: "此命令需要使用另一个会话" },
      why: { en: "all commands in the shell share one session", zh: "shell 里的命令都使用同一个会话" },
      hint: {
        en: `omit the option; use \`${connect}\` to switch servers, or \`addauth\` to authenticate`,
        zh: `请去掉此选项；可用 \`${connect}\` 切换服务器，用 \`addauth\` 进行认证`,
      },
    });
  }

  /**
   * All watches share this handler, so that each change is printed once. It ignores `None` events, because they only
   * follow a reconnection, which is reported separately.
   */
  readonly #onEvent: WatchHandler = ({ type, path }) => {
    if (type !== "None") this.#printEvent("SyncConnected", type, path);
  };

  #changeState(state: SessionState, event: string): void {
    if (this.#client === null) return;
    this.#state = state;
    this.#printEvent(event, "None", null);
  }

  #onExpiry(): void {
    const { output, language } = this.#context.globals;
    this.#changeState("CONNECTING", "Expired");
    const text = {
      en: "The session expired, so its watches and ephemeral nodes were removed. Opening a new session.\n",
      zh: "会话已过期，其监听和临时节点均已失效。正在建立新会话。\n",
    };
    if (output === "text") this.#options.notify(text[language]);
  }

  #printEvent(state: string, type: string, path: string | null): void {
    const isText = this.#context.globals.output === "text";
    const text = isText
      ? `\nWATCHER::\n\nWatchedEvent state:${state} type:${type} path:${path}\n`
      : `${JSON.stringify({ state, type, path })}\n`;
    // Notify even with empty text, so that the prompt shows the new state.
    this.#options.notify(this.#printsWatches ? text : "");
  }
}
