/** Implements the `zk` commands, for both the shell and one-shot use. */

import { wrongUsageError } from "../../../../platform/base/index.ts";
import type { Acl, Stat } from "../../../../platform/wire/zookeeper/index.ts";
import {
  formatData,
  formatHexDump,
  formatStat,
  toDataJson,
  toStatJson,
} from "../../../../storm/cluster-state/index.ts";
import {
  type CreateMode,
  createParents,
  deleteNodes,
  deleteQuota,
  formatPermissions,
  listSubtree,
  noNodeError,
  parseAcl,
  readQuota,
  setQuota,
  type WatchHandler,
  type ZooKeeperOperations,
} from "../../../../zookeeper/index.ts";
import { badOptionError } from "../../shared/option-values.ts";
import type { ShellOnlyName, ZkInputs, ZkName } from "./zk-subcommands.ts";

/** The behaviour that differs between the shell and a one-shot command. */
export interface ZkCall {
  readonly zk: ZooKeeperOperations;
  /** Prints `zkCliText` in the shell, the script-friendly `text` in a one-shot command, or `data` as JSON. */
  print(data: object, text: string, zkCliText?: string): void;
  /** Returns the handler for a watch. A one-shot command exits after `count` events. */
  expectEvents(count: number): WatchHandler;
  /** Asks the user to confirm the deletion of `count` znodes. Rejects if the user declines. */
  confirmDelete(path: string, count: number): Promise<void>;
}

export type ActionName = Exclude<ZkName, ShellOnlyName | "four-letter">;

export function isActionName(name: string): name is ActionName {
  return Object.hasOwn(actions, name);
}

export function runAction<Name extends ActionName>(call: ZkCall, name: Name, input: ZkInputs[Name]): Promise<void> {
  return actions[name](call, input);
}

const actions: { readonly [Name in ActionName]: (call: ZkCall, input: ZkInputs[Name]) => Promise<void> } = {
  ls: (call, { args: { path = "/", watch }, options }) =>
    options.recursive
      ? listAll(call, path, options.watch || watch !== undefined)
      : list(call, path, options.watch || watch !== undefined, options.stat),
  ls2: (call, { args }) => list(call, args.path, args.watch !== undefined, true),
  get: (call, { args, options }) => get(call, args.path, options.watch || args.watch !== undefined, options),
  config: (call, { options }) => get(call, "/zookeeper/config", options.watch, options),
  async stat(call, { args: { path, watch }, options }) {
    const stat = await call.zk.exists(path, toReadOptions(call, options.watch || watch !== undefined));
    if (stat === null) throw noNodeError(path);
    call.print({ path, stat: toStatJson(stat) }, formatStat(stat));
  },
  async getAllChildrenNumber({ zk, print }, { args: { path } }) {
    const count = await zk.getAllChildrenNumber(path);
    if (count === null) throw noNodeError(path);
    print({ path, count }, `${count}\n`);
  },
  async sync({ zk, print }, { args: { path } }) {
    await zk.sync(path);
    print({ path }, "Sync is OK\n");
  },
  create,
  async set({ zk, print }, { args: { path, data, version }, options }) {
    const stat = await zk.setData(path, toBytes(data, options.base64), options.expectVersion ?? version);
    const shown = formatOptionalStat(stat, options.stat);
    print({ path, stat: toStatJson(stat) }, `${path} version ${stat.version}\n${shown}`, shown);
  },
  delete: (call, { args, options }) =>
    remove(call, args.path, options.recursive, options.expectVersion ?? args.version),
  deleteall: (call, { args }) => remove(call, args.path, true),
  rmr: (call, { args }) => remove(call, args.path, true),
  async addWatch({ zk, expectEvents }, { args, options }) {
    await zk.addWatch(args.path, options.mode, expectEvents(Number.POSITIVE_INFINITY));
  },
  async watch({ zk, expectEvents }, { args, options }) {
    const mode = options.recursive ? "persistentRecursive" : "persistent";
    await zk.addWatch(args.path, mode, expectEvents(options.count ?? Number.POSITIVE_INFINITY));
  },
  async getAcl({ zk, print }, { args: { path }, options }) {
    const found = await zk.getAcl(path);
    if (found === null) throw noNodeError(path);
    const acl = found.acl.map(({ scheme, id, perms }) => ({ scheme, id, permissions: formatPermissions(perms) }));
    const text = acl.map(({ scheme, id, permissions }) => `'${scheme},'${id}\n: ${permissions}\n`).join("");
    print({ path, acl, stat: toStatJson(found.stat) }, `${text}${formatOptionalStat(found.stat, options.stat)}`);
  },
  async setAcl({ zk, print }, { args: { path, acl: text, version }, options }) {
    const acl = toAcl(text);
    // List the descendants first, because the new ACL may forbid listing them.
    const below = options.recursive ? (await listSubtree(zk, path)).slice(1) : [];
    const stat = await zk.setAcl(path, acl, options.expectVersion ?? version);
    for (const one of below) await zk.setAcl(one, acl, options.expectVersion ?? version);
    print({ path, stat: toStatJson(stat) }, formatOptionalStat(stat, options.stat));
  },
  async whoami({ zk, print }) {
    const ids = await zk.whoAmI();
    print({ ids }, formatLines(["Auth scheme: User", ...ids.map(({ scheme, id }) => `${scheme}: ${id}`)]));
  },
  async setquota({ zk, print }, { args: { path }, options }) {
    const given = limitNames.filter((name) => options[name] !== undefined);
    if (given.length === 0) throw noLimitError();
    await setQuota(zk, path, Object.fromEntries(given.map((name) => [name, options[name]])));
    print({ path, quota: await readQuota(zk, path) }, "");
  },
  async listquota({ zk, print }, { args: { path } }) {
    const quota = await readQuota(zk, path);
    const lines =
      quota === null
        ? [`quota for ${path} does not exist.`]
        : [`Output quota for ${path} ${quota.limits}`, `Output stat for ${path} ${quota.used}`];
    print({ path, quota }, formatLines(lines));
  },
  async delquota({ zk, print }, { args: { path }, options }) {
    if ((await readQuota(zk, path)) === null) return print({ path, quota: null }, `Quota does not exist for ${path}\n`);
    const given = limitNames.filter((name) => options[name]);
    if (given.length === 0) await deleteQuota(zk, path);
    else await setQuota(zk, path, Object.fromEntries(given.map((name) => [name, -1])));
    print({ path, quota: await readQuota(zk, path) }, "");
  },
};

const limitNames = ["count", "bytes", "countHardLimit", "byteHardLimit"] as const;

/** Formats a list as `[a, b]`, like zkCli. */
export function formatJavaList(items: readonly string[]): string {
  return `[${items.join(", ")}]\n`;
}

async function list(call: ZkCall, path: string, watches: boolean, showsStat: boolean): Promise<void> {
  const found = await call.zk.getChildren(path, toReadOptions(call, watches));
  if (found === null) throw noNodeError(path);
  const children = [...found.children].sort();
  const stat = formatOptionalStat(found.stat, showsStat);
  const data = { path, children, ...(showsStat ? { stat: toStatJson(found.stat) } : {}) };
  call.print(data, `${formatLines(children)}${stat}`, `${formatJavaList(children)}${stat}`);
}

async function listAll(call: ZkCall, path: string, watches: boolean): Promise<void> {
  const paths = await listSubtree(call.zk, path, toReadOptions(call, watches));
  call.print({ path, paths }, formatLines(paths));
}

interface DataFormat {
  readonly stat: boolean;
  readonly raw?: boolean;
  readonly base64?: boolean;
  readonly hex?: boolean;
}

async function get(call: ZkCall, path: string, watches: boolean, format: DataFormat): Promise<void> {
  const node = await call.zk.getData(path, toReadOptions(call, watches));
  if (node === null) throw noNodeError(path);
  const { raw = false, base64 = false, hex = false } = format;
  let text = formatData(path, node.data, raw);
  if (node.data !== null && base64) text = `${node.data.toString("base64")}\n`;
  if (node.data !== null && hex) text = formatHexDump(node.data);
  const nothing = node.data === null ? "null\n" : "\n";
  const stat = formatOptionalStat(node.stat, format.stat);
  const data = { path, ...toDataJson(path, node.data, raw), stat: toStatJson(node.stat) };
  call.print(data, `${text}${stat}`, `${text || nothing}${stat}`);
}

async function create({ zk, print }: ZkCall, { args, options }: ZkInputs["create"]): Promise<void> {
  const mode = chooseMode(options);
  const acl = args.acl === undefined ? {} : { acl: toAcl(args.acl) };
  const ttl = options.ttl === undefined ? {} : { ttlMs: options.ttl };
  if (options.parents) await createParents(zk, args.path);
  const path = await zk.create(args.path, toBytes(args.data, false), { mode, ...acl, ...ttl });
  print({ path }, `${path}\n`, `Created ${path}\n`);
}

function chooseMode({ sequential, ephemeral, container, ttl }: ZkInputs["create"]["options"]): CreateMode {
  if (container && (sequential || ephemeral || ttl !== undefined))
    throw badOptionError("--container", "true", {
      en: "used without -s, -e or -t",
      zh: "单独使用的，不能和 -s、-e 或 -t 一起",
    });
  if (ephemeral && ttl !== undefined)
    throw badOptionError("--ephemeral", "true", { en: "used without -t", zh: "不带 -t 使用的" });
  if (container) return "container";
  if (ephemeral) return sequential ? "ephemeralSequential" : "ephemeral";
  const mode = sequential ? "persistentSequential" : "persistent";
  return ttl === undefined ? mode : `${mode}WithTtl`;
}

async function remove(call: ZkCall, path: string, recursive: boolean, version = -1): Promise<void> {
  const confirm = (count: number) => call.confirmDelete(path, count);
  const deleted = await deleteNodes(call.zk, path, { recursive, version, confirm });
  call.print({ path, deleted }, `deleted ${deleted === 1 ? path : `${deleted} nodes`}\n`, "");
}

function toReadOptions(call: ZkCall, watches: boolean): { readonly watch?: WatchHandler } {
  return watches ? { watch: call.expectEvents(1) } : {};
}

function toBytes(text: string | undefined, isBase64: boolean): Buffer | null {
  if (text === undefined) return null;
  // Node ignores invalid Base64 characters, so the wrong bytes would be stored.
  if (isBase64 && !/^[A-Za-z0-9+/]*={0,2}$/.test(text))
    throw badOptionError("data", text, { en: "Base64", zh: "Base64" });
  return Buffer.from(text, isBase64 ? "base64" : "utf8");
}

function toAcl(text: string): Acl[] {
  const acl = parseAcl(text);
  if (acl !== null) return acl;
  throw badOptionError("acl", text, {
    en: 'scheme:id:permissions, such as world:anyone:cdrwa; quote data that contains spaces, as in "two words"',
    zh: 'scheme:id:权限，例如 world:anyone:cdrwa；含空格的数据要加引号，例如 "two words"',
  });
}

function formatOptionalStat(stat: Stat, isShown: boolean): string {
  return isShown ? formatStat(stat) : "";
}

function formatLines(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join("");
}

function noLimitError(): Error {
  return wrongUsageError({
    what: { en: "setquota requires a limit", zh: "setquota 需要指定配额上限" },
    why: { en: "a quota limits the number of nodes or bytes", zh: "配额限制的是节点数或字节数" },
    hint: {
      en: "add -n 10 for a limit of 10 nodes, or -b 1000 for 1000 bytes",
      zh: "加上 -n 10 表示 10 个节点，或 -b 1000 表示 1000 字节",
    },
  });
}
