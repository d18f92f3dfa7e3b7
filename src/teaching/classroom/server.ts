/** Serves a class to its students. What they have sent is kept, even after a crash. */
import type { NetworkInterfaceInfo } from "node:os";
import {
  defineError,
  exitCodes,
  type StormLabError,
  suggest,
  suggestCommand,
  wrongUsageError,
} from "../../platform/base/index.ts";
import { isLoopback, NetError, pause, type ReplyLink, type Runtime } from "../../runtime/index.ts";
import { listReachableAddresses } from "./addresses.ts";
import { formatClaimCodes } from "./claim-codes.ts";
import { ClassHandler } from "./class-handler.ts";
import { appendNote, type ClassInfo, ClassStore, getHandoutPath, isClassServed } from "./class-store.ts";
import { createOffer, type LabOffer, type ServedLab } from "./handout.ts";
import type { StudentName } from "./identity.ts";
import { toJoinCode, usualPort } from "./join-code.ts";
import { messageBytes } from "./messages.ts";
import { findClass, type ListedClass, listClasses, unknownClassError } from "./open-class.ts";
import { writeDurably } from "./record-file.ts";

/** How often the machine's addresses are read again, because the teacher may switch networks during the class. */
const addressesEveryMs = 2000;

export interface ServeOptions {
  /** The folder of all classes. */
  readonly home: string;
  /** The class to reopen or create. Default: the most recently served one, or `class`. */
  readonly name: string | undefined;
  /** Replaces the class's roster. Null keeps it. */
  readonly roster: ClassInfo["roster"];
  /** A file in which to list the claim codes, which the class then requires. False ends that. Default: no change. */
  readonly claimCodes?: string | false | undefined;
  /** Null means the port that the class had before, or the usual one. */
  readonly port: number | null;
  /** The address to listen on. Null means all addresses of this machine. */
  readonly address: string | null;
  /** The maximum number of students from one address. */
  readonly perAddress: number;
  /** Added to the labs that the class hands out. Each replaces an earlier version with the same id. */
  readonly labs: readonly ServedLab[];
  /** Reads the network interfaces of this machine. */
  readonly networkInterfaces: () => NodeJS.Dict<NetworkInterfaceInfo[]>;
  /** Returns this machine's address on its default route. Null means that it has none. */
  readonly findDefaultAddress: () => Promise<string | null>;
  /** Stops the server. */
  readonly signal: AbortSignal;
  /** Called when students can join, and again whenever the first join code changes. */
  readonly onOpen: (access: ClassAccess) => void;
  readonly onJoin: (student: StudentName) => void;
}

/** How students reach a class. */
export interface ClassAccess {
  readonly name: string;
  readonly studentCount: number;
  readonly labs: readonly LabOffer[];
  /** The names of the teacher's other classes. */
  readonly otherClasses: readonly string[];
  /** A join code for each address of this machine, starting with the address that students most likely can reach. */
  readonly joinCodes: readonly string[];
  readonly port: number;
  /** True means that this machine has no network, so nobody else can join. */
  readonly isLoopbackOnly: boolean;
  /** True means that a first join needs a claim code. */
  readonly needsClaimCodes: boolean;
  /** True means that students have joined with a code that no longer works. */
  readonly hasMoved: boolean;
}

/** Serves the class until the signal is aborted. Throws SL-CLASS-PORT. */
export async function serveClass(runtime: Runtime, options: ServeOptions): Promise<void> {
  const { address, signal } = options;
  const classes = await listClasses(runtime, options.home);
  requireClosed(runtime, classes);
  const store = await prepareClass(runtime, classes, options);
  const { name } = store;
  const otherClasses = classes.map((each) => each.name).filter((each) => each !== name);
  const handler = new ClassHandler(runtime, store, options);
  const link = await listen(runtime, store, address ?? "0.0.0.0", options.port, handler);
  try {
    const { port, labs } = store.info;
    const { pid } = runtime.processes;
    for (let announced = ""; !signal.aborted; await pause(runtime.timers, addressesEveryMs, signal)) {
      await handler.maintain();
      const hosts =
        address === null
          ? listReachableAddresses(options.networkInterfaces(), await options.findDefaultAddress())
          : [address];
      const joinCodes = hosts.map((host) => toJoinCode({ host, port }) ?? `${host}:${port}`);
      const [first = ""] = joinCodes;
      if (first === announced) continue;
      announced = first;
      const isLoopbackOnly = address === null && isLoopback(hosts[0] ?? "");
      const hasMoved = store.students.length > 0 && !store.info.joinCodes.includes(first);
      await store.update({ joinCodes: joinCodes, server: `${pid} ${runtime.processes.getIdentity(pid)}` });
      options.onOpen({
        name,
        studentCount: store.rows.length,
        labs,
        otherClasses,
        joinCodes,
        port,
        isLoopbackOnly,
        needsClaimCodes: store.info.needsClaimCodes === true,
        hasMoved,
      });
    }
  } finally {
    await link.close();
  }
}

/**
 * Deletes the named class, or all classes, and returns their folders. If there are any, `confirm` is called first, and
 * may reject. Throws SL-CLASS-NONE, and SL-CLASS-PORT while one of them is served.
 */
export async function forgetClasses(
  runtime: Runtime,
  home: string,
  name: string | undefined,
  confirm: (folders: readonly string[]) => Promise<void>,
): Promise<string[]> {
  const all = await listClasses(runtime, home);
  const classes = name === undefined ? all : all.filter((each) => each === findClass(all, name));
  if (name !== undefined && classes.length === 0) throw unknownClassError(all, name);
  requireClosed(runtime, classes);
  const folders = classes.map(({ folder }) => folder);
  if (folders.length > 0) await confirm(folders);
  for (const each of folders) await runtime.fs.remove(each);
  return folders;
}

function requireClosed(runtime: Runtime, classes: readonly ListedClass[]): void {
  for (const { info } of classes) if (info !== null && isClassServed(runtime, info)) throw alreadyServedError(info);
}

async function prepareClass(
  runtime: Runtime,
  classes: readonly ListedClass[],
  options: ServeOptions,
): Promise<ClassStore> {
  const { claimCodes } = options;
  const found = findClass(classes, options.name);
  if (claimCodes && !(options.roster ?? found?.info?.roster)) throw noRosterError();
  const folder = found?.folder ?? `${options.home}/${options.name ?? "class"}`;
  const [last] = classes;
  // When the teacher switches classes, sign the previous class's students out of the shared computers.
  if (last !== undefined && last.folder !== folder) await appendNote(runtime, last.folder, { kind: "dismiss" });
  const store =
    (await ClassStore.open(runtime, folder)) ?? (await ClassStore.create(runtime, folder, options.port ?? usualPort));
  await store.sync();
  const labs = new Map(store.info.labs.map((offer) => [offer.id, offer]));
  for (const lab of options.labs) {
    const offer = createOffer(lab);
    await writeDurably(runtime, `${folder}/${getHandoutPath(offer.digest)}`, lab.zip);
    labs.set(offer.id, offer);
  }
  const roster = options.roster ?? store.info.roster;
  if (claimCodes)
    await runtime.fs.writeFile(claimCodes, Buffer.from(formatClaimCodes({ ...store.info, roster })), 0o600);
  await store.update({
    startedMs: runtime.clock.nowMs(),
    roster,
    needsClaimCodes: claimCodes === undefined ? store.info.needsClaimCodes : claimCodes !== false,
    labs: [...labs.values()],
  });
  return store;
}

/** Listens on the port that the class had before. A class without students may take another port. */
async function listen(
  runtime: Runtime,
  store: ClassStore,
  host: string,
  requestedPort: number | null,
  handler: ClassHandler,
): Promise<ReplyLink> {
  const bind = (port: number): Promise<ReplyLink> =>
    runtime.links.reply(`tcp://${host}:${port}`, (frame, from) => handler.answer(frame, from), messageBytes);
  const port = requestedPort ?? store.info.port;
  const link = await bind(port).catch((error: unknown) => {
    if (!(error instanceof NetError)) throw error;
    const isFree = error.code === "EADDRINUSE" && requestedPort === null && store.students.length === 0;
    if (isFree) return bind(0);
    throw listenError(host, port, error);
  });
  await store.update({ port: Number(link.address.slice(link.address.lastIndexOf(":") + 1)) });
  return link;
}

function noRosterError(): StormLabError {
  return wrongUsageError({
    what: { en: "--claim-codes needs a roster", zh: "--claim-codes 需要名单" },
    why: { en: "each code belongs to a student number on the roster", zh: "每个认领码对应名单里的一个学号" },
    hint: { en: "add --roster FILE", zh: "请加上 --roster FILE" },
  });
}

function alreadyServedError({ port, server }: ClassInfo): StormLabError {
  const [pid = ""] = server.split(" ");
  return classPortError({
    what: {
      en: `\`class serve\` is already running (process ${pid}, port ${port})`,
      zh: `\`class serve\` 已在运行（进程 ${pid}，端口 ${port}）`,
    },
    why: { en: "a machine can host only one class at a time", zh: "一台机器同时只能开放一个课堂" },
    hint: suggest(
      {
        en: "run `{0}` to see that class; press Ctrl-C in its terminal to close it without losing data",
        zh: "运行 `{0}` 查看该课堂；在其终端中按 Ctrl-C 可关闭课堂，数据不会丢失",
      },
      "storm-lab class board",
    ),
  });
}

function listenError(host: string, port: number, cause: NetError): StormLabError {
  const isBusy = cause.code === "EADDRINUSE";
  return classPortError({
    what: isBusy
      ? { en: `port ${port} is already in use`, zh: `端口 ${port} 已被占用` }
      : {
          en: `cannot listen on ${host}:${port} (${cause.code})`,
          zh: `本机无法在 ${host}:${port} 上监听（${cause.code}）`,
        },
    why: isBusy
      ? { en: "another program is listening on that port", zh: "其他程序正在监听该端口" }
      : {
          en: "the address does not belong to this machine, or the port requires root",
          zh: "这个地址不属于本机，或者这个端口需要 root 权限",
        },
    hint: isBusy
      ? suggestCommand(`storm-lab class serve --port ${port === 65_535 ? port - 1 : port + 1}`)
      : suggest(
          { en: "run `{0}` to choose an address and port automatically", zh: "运行 `{0}` 自动选择地址和端口" },
          "storm-lab class serve",
        ),
    cause,
  });
}

const classPortError = defineError({
  code: "SL-CLASS-PORT",
  meaning: {
    en: "`class serve` cannot listen on the port that students connect to.",
    zh: "`class serve` 无法监听供学生连接的端口。",
  },
  hint: {
    en: `Stop the other \`class serve\` or program, or choose another port with --port. Students must then join again \
with the new join code.`,
    zh: "请停止另一个 `class serve` 或占用端口的程序，或用 --port 改用其他端口，之后学生需用新口令重新加入。",
  },
  exitCode: exitCodes.conflict,
});
