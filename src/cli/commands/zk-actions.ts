/** Runs the `zk` commands, and prints their results. Each command opens a client of its own. */

import { exitCodes, isStormLabError, pluralize, quoteTypedArg, suggest } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { formatData, formatStat, toDataJson, toStatJson } from "../../storm/cluster-state/index.ts";
import {
  type AuthInfo,
  askEachServer,
  createParents,
  deleteNodes,
  formatHost,
  listSubtree,
  loadPackageSessionAdapter,
  noNodeError,
  openZooKeeper,
  ownSessionAdapter,
  parseConnectString,
  type WatchEvent,
  type ZooKeeperClient,
} from "../../zookeeper/index.ts";
import type { CommandContext } from "../command.ts";
import type { SubcommandInput } from "../define-command.ts";
import { badOptionError } from "./option-values.ts";
import type { ConfInput } from "./storm-conf.ts";
import { type ClientContext, openClient } from "./storm-conf.ts";
import { printResult } from "./texts.ts";
import type { ZkAction, ZkInputs, zkCommand } from "./zk.ts";

/** Runs one `zk` command. */
export async function runZk<Name extends ZkAction>(
  name: Name,
  context: CommandContext,
  input: ZkInputs[Name],
): Promise<void> {
  const { args, options }: ZkInputs[ZkAction] = input;
  const { runtime, isForwarded, servers, auth: own } = await openServers(context, input);
  const auth = [...own, ...options.auth.map(parseAuth)];
  const adapter = isOldProtocol(name, input) && !isForwarded ? await loadPackageSessionAdapter() : ownSessionAdapter;
  await using client = openZooKeeper(
    runtime,
    { servers, sessionTimeoutMs, connectionTimeoutMs: timeoutMs, auth },
    adapter,
  );
  context.interrupted.addEventListener("abort", () => void client.close());
  await zkActions[name]({ context, client, input, path: args.path ?? "/" }).catch(async (error: unknown) => {
    throw (
      (isStormLabError(error) && error.exitCode === exitCodes.noCluster ? await findRefusal(runtime, servers) : null) ??
      error
    );
  });
}

/** A server that refuses this machine can say so only in the answer to a four-letter word. Null means that none does. */
function findRefusal(runtime: Runtime, servers: string): Promise<unknown> {
  return askEachServer(runtime, parseConnectString(servers), "ruok", refusalTimeoutMs).then(
    () => null,
    (error: unknown) => (isStormLabError(error, "SL-NOT-ALLOWED") ? error : null),
  );
}

/** The package speaks the protocol of ZooKeeper 3.4. Containers, TTLs and lasting watches are newer, and its `setData` needs data. */
function isOldProtocol(name: ZkAction, { args, options }: ZkInputs[ZkAction]): boolean {
  if ("container" in options) return !options.container && options.ttl === undefined;
  return name !== "watch" && !(name === "set" && "data" in args && args.data === undefined);
}

/** `zk four-letter` opens no session, so servers without a quorum answer too. */
export async function runFourLetter(
  context: CommandContext,
  input: SubcommandInput<typeof zkCommand, "four-letter">,
): Promise<void> {
  const word = input.args.word;
  if (!/^[a-z]{4}$/.test(word))
    throw badOptionError("the word", word, { en: "four small letters, such as srvr", zh: "四个小写字母，例如 srvr" });
  const { runtime, servers } = await openServers(context, input);
  const hosts = parseConnectString(servers);
  const answers = await askEachServer(runtime, hosts, word, timeoutMs);
  for (const [index, host] of hosts.entries()) {
    const server = formatHost(host);
    const text = answers[index] ?? null;
    const lines = `${(text ?? "does not answer").trimEnd()}\n`;
    printResult(context, { server, word, answer: text }, hosts.length === 1 ? lines : `${server}\n${lines}\n`);
  }
}

async function openServers(
  context: CommandContext,
  input: ConfInput & { readonly options: { readonly server: string | undefined } },
): Promise<Pick<ClientContext, "runtime" | "isForwarded"> & { servers: string; auth: readonly AuthInfo[] }> {
  const { server } = input.options;
  if (server !== undefined) {
    const runtime = context.openRuntime({ name: "zk", level: "error" });
    return { runtime, isForwarded: false, servers: server, auth: [] };
  }
  const { getZooKeeperAuth, getConnectString } = await import("../../storm/conf/index.ts");
  const { runtime, isForwarded, conf } = await openClient(context, input, "zk");
  return { runtime, isForwarded, servers: getConnectString(conf), auth: getZooKeeperAuth(conf) };
}

/** A person is waiting, so a missing server is reported soon. */
const timeoutMs = 3000;
const refusalTimeoutMs = 1000;
const sessionTimeoutMs = 10_000;

interface ZkCallContext<Name extends ZkAction> {
  readonly context: CommandContext;
  readonly client: ZooKeeperClient;
  readonly input: ZkInputs[Name];
  readonly path: string;
}

const zkActions: { readonly [Name in ZkAction]: (call: ZkCallContext<Name>) => Promise<void> } = {
  ls,
  get,
  stat,
  create,
  set,
  delete: remove,
  watch,
};

async function ls({ context, client, input, path }: ZkCallContext<"ls">): Promise<void> {
  if (input.options.recursive) {
    const paths = await listSubtree(client, path);
    printResult(context, { path, paths }, paths.map((one) => `${one}\n`).join(""));
    return;
  }
  const found = await client.getChildren(path);
  if (found === null) throw noNodeError(path);
  const children = [...found.children].sort();
  printResult(context, { path, children }, children.map((name) => `${name}\n`).join(""));
}

async function get({ context, client, input, path }: ZkCallContext<"get">): Promise<void> {
  const node = await client.getData(path);
  if (node === null) throw noNodeError(path);
  const raw = input.options.raw;
  const stat = input.options.stat ? formatStat(node.stat) : "";
  const data = { path, ...toDataJson(path, node.data, raw), stat: toStatJson(node.stat) };
  printResult(context, data, `${formatData(path, node.data, raw)}${stat}`);
}

async function stat({ context, client, path }: ZkCallContext<"stat">): Promise<void> {
  const found = await client.exists(path);
  if (found === null) throw noNodeError(path);
  printResult(context, { path, stat: toStatJson(found) }, formatStat(found));
}

async function create({ context, client, input, path }: ZkCallContext<"create">): Promise<void> {
  const { sequential, container, ttl, parents } = input.options;
  if (container && (sequential || ttl !== undefined)) {
    throw badOptionError("--container", "true", {
      en: "used without --sequential and --ttl",
      zh: "单独使用的，不能和 --sequential 或 --ttl 一起",
    });
  }
  const numbered = sequential ? "persistentSequential" : "persistent";
  const plainMode = ttl === undefined ? numbered : (`${numbered}WithTtl` as const);
  const mode = container ? "container" : plainMode;
  if (parents) await createParents(client, path);
  const ttlMs = ttl === undefined ? {} : { ttlMs: ttl };
  const made = await client.create(path, parseData(input), { mode, ...ttlMs });
  printResult(context, { path: made }, `${made}\n`);
}

async function set({ context, client, input, path }: ZkCallContext<"set">): Promise<void> {
  const found = await client.setData(path, parseData(input), parseVersion(input));
  printResult(context, { path, stat: toStatJson(found) }, `${path} version ${found.version}\n`);
}

async function remove({ context, client, input, path }: ZkCallContext<"delete">): Promise<void> {
  const deleted = await deleteNodes(client, path, {
    recursive: input.options.recursive,
    version: parseVersion(input),
    confirm: async (count) => {
      if (!input.options.yes) await confirmDelete(context, path, count);
    },
  });
  printResult(context, { path, deleted }, `deleted ${deleted === 1 ? path : `${deleted} nodes`}\n`);
}

/** A single command could delete the state of a whole cluster. */
async function confirmDelete(context: CommandContext, path: string, count: number): Promise<void> {
  const { canPrompt, confirm, needsYesError, notConfirmedError } = await import("./cluster/confirm.ts");
  const action = {
    en: `delete ${path} with ${pluralize(count - 1, "node")} below it`,
    zh: `删除 ${path} 和它下面的 ${count - 1} 个节点`,
  };
  if (!canPrompt(context)) throw needsYesError([action]);
  const text = action[context.globals.language];
  if (!(await confirm(context, `${text.slice(0, 1).toUpperCase()}${text.slice(1)}?`)))
    throw notConfirmedError(
      suggest(
        { en: "{0}   shows what would be deleted", zh: "{0}   会列出将被删除的节点" },
        `storm-lab zk ls -R ${quoteTypedArg(path)}`,
      ),
    );
}

async function watch({ context, client, input, path }: ZkCallContext<"watch">): Promise<void> {
  const max = input.options.count ?? Number.POSITIVE_INFINITY;
  const { promise: enough, resolve } = Promise.withResolvers<void>();
  let printedCount = 0;
  const printEvent = (event: WatchEvent) => {
    if (printedCount >= max) return;
    const text = event.type === "None" ? "Reconnected" : event.type;
    printResult(context, { type: text, path: event.path }, `${text} ${event.path}\n`);
    if (++printedCount >= max) resolve();
  };
  const mode = input.options.recursive ? "persistentRecursive" : "persistent";
  await client.addWatch(path, mode, printEvent);
  client.onState((state) => (state === "closed" || state === "failed") && resolve());
  context.stderr.write(`watching ${path}\n`);
  await enough;
}

function parseData({ args }: ZkInputs["create" | "set"]): Buffer | null {
  return args.data === undefined ? null : Buffer.from(args.data);
}

function parseVersion({ options }: ZkInputs["set" | "delete"]): number {
  return options.expectVersion ?? -1;
}

function parseAuth(text: string): { scheme: string; auth: Buffer } {
  const colon = text.indexOf(":");
  if (colon < 1)
    throw badOptionError("--auth", text, {
      en: "SCHEME:DATA, such as digest:user:password",
      zh: "SCHEME:DATA，比如 digest:user:password",
    });
  return { scheme: text.slice(0, colon), auth: Buffer.from(text.slice(colon + 1)) };
}
