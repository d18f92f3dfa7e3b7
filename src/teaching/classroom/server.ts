/** Serves a class to its students. What they have sent is kept, even after a crash. */
import type { NetworkInterfaceInfo } from "node:os";
import { defineError, exitCodes, type StormLabError, suggest, suggestCommand } from "../../platform/base/index.ts";
import { basename, dirname, join } from "../../platform/base/paths.ts";
import { isLoopback, listFolderIfExists, NetError, pause, type ReplyLink, type Runtime } from "../../runtime/index.ts";
import { listReachableAddresses } from "./addresses.ts";
import { type ClassHandlerOptions, createClassHandler } from "./class-handler.ts";
import { ClassStore } from "./class-store.ts";
import type { ServedLab } from "./handout.ts";
import { toJoinCode, usualPort } from "./join-code.ts";
import { messageBytes } from "./messages.ts";

/** A teacher may join a network, or change it, while the class is open. */
const addressesEveryMs = 2000;

export interface ServeOptions {
  /** The folder of the class. */
  readonly folder: string;
  /** True means that an existing class is put away, and a new one begins. */
  readonly startNew: boolean;
  /** Null means the port that the class had before, or the usual one. */
  readonly port: number | null;
  /** The address to listen on. Null means all addresses of this machine. */
  readonly address: string | null;
  /** The maximum number of students from one address. */
  readonly perAddress: number;
  /** The lab that students may fetch. Default: none. */
  readonly lab?: ServedLab | null;
  /** Reads the network interfaces of this machine. */
  readonly networkInterfaces: () => NodeJS.Dict<NetworkInterfaceInfo[]>;
  /** Returns this machine's address on its default route. Null means that it has none. */
  readonly findDefaultAddress: () => Promise<string | null>;
  /** Ends the serving. */
  readonly signal: AbortSignal;
  /** Called when students can join, and again whenever the first join code changes. */
  readonly onOpen: (access: ClassAccess) => void;
  /** `count` is the number of students, with the new one. */
  readonly onJoin: (name: string, count: number) => void;
}

/** How students reach a class. */
export interface ClassAccess {
  /** One for each address of this machine, the most likely first. */
  readonly joinCodes: readonly string[];
  readonly port: number;
  /** True means that this machine has no network, so nobody else can join. */
  readonly isAlone: boolean;
  /** True means that students have joined with a code that no longer works. */
  readonly hasMoved: boolean;
}

/** Resolves after the signal has aborted. Throws SL-CLASS-PORT. */
export async function serveClass(runtime: Runtime, options: ServeOptions): Promise<void> {
  const { folder, address, perAddress, signal } = options;
  const former = await ClassStore.open(runtime, folder);
  // A second server would write into the same files and take the class away from the first.
  if (former?.isServed === true) throw isServed(former);
  const isNew = former === null || options.startNew;
  if (isNew) await archiveFormerClass(runtime, folder);
  const store = isNew ? await ClassStore.create(runtime, folder, options.port ?? usualPort) : former;
  const served = new AbortController();
  using _watching = { [Symbol.dispose]: () => served.abort() };
  const link = await listen(runtime, store, address ?? "0.0.0.0", options.port, {
    onJoin: ({ name }) => options.onJoin(name, store.students.length),
    perAddress,
    lab: options.lab ?? null,
    whileServed: served.signal,
  });
  try {
    const { port } = store.facts;
    const { pid } = runtime.processes;
    for (let announced = ""; !signal.aborted; await pause(runtime.timers, addressesEveryMs, signal)) {
      const hosts =
        address === null
          ? listReachableAddresses(options.networkInterfaces(), await options.findDefaultAddress())
          : [address];
      const joinCodes = hosts.map((host) => toJoinCode({ host, port }) ?? `${host}:${port}`);
      const [first = ""] = joinCodes;
      if (first === announced) continue;
      announced = first;
      const isAlone = address === null && isLoopback(hosts[0] ?? "");
      const hasMoved = store.students.length > 0 && !store.facts.words.includes(first);
      await store.keep({ words: joinCodes, server: `${pid} ${runtime.processes.getIdentity(pid)}` });
      options.onOpen({ joinCodes, port, isAlone, hasMoved });
    }
  } finally {
    await link.close();
  }
}

/**
 * Deletes the class in `folder` and all earlier ones, and returns their folders.
 * If there are any, `confirm` is called first, and may reject. Throws SL-CLASS-PORT while the class is served.
 */
export async function forgetClasses(
  runtime: Runtime,
  folder: string,
  confirm: (folders: readonly string[]) => Promise<void>,
): Promise<string[]> {
  const store = await ClassStore.open(runtime, folder);
  if (store?.isServed === true) throw isServed(store);
  const parent = dirname(folder);
  const prefix = basename(folder);
  const folders = (await listFolderIfExists(runtime.fs, parent))
    .filter((name) => name === prefix || name.startsWith(`${prefix}-until-`))
    .map((name) => join(parent, name));
  if (folders.length > 0) await confirm(folders);
  for (const each of folders) await runtime.fs.remove(each);
  return folders;
}

/** Listens on the port that the class had before. A class without students may take another port. */
async function listen(
  runtime: Runtime,
  store: ClassStore,
  host: string,
  requestedPort: number | null,
  answering: ClassHandlerOptions,
): Promise<ReplyLink> {
  const bind = (port: number): Promise<ReplyLink> =>
    runtime.links.reply(`tcp://${host}:${port}`, createClassHandler(runtime, store, answering), messageBytes);
  const port = requestedPort ?? store.facts.port;
  const link = await bind(port).catch((error: unknown) => {
    if (!(error instanceof NetError)) throw error;
    const isFree = error.code === "EADDRINUSE" && requestedPort === null && store.students.length === 0;
    if (isFree) return bind(0);
    throw listenError(host, port, error);
  });
  await store.keep({ port: Number(link.address.slice(link.address.lastIndexOf(":") + 1)) });
  return link;
}

/** Renames the folder of the former class. The new name holds the current date and time. */
async function archiveFormerClass({ fs, clock }: Runtime, folder: string): Promise<void> {
  if ((await fs.stat(folder)) === null) return;
  const time = new Date(clock.nowMs()).toISOString().slice(0, 19).replaceAll(":", "-");
  await fs.rename(folder, `${folder}-until-${time}`);
}

function isServed({ facts: { port, server } }: ClassStore): StormLabError {
  const [pid = ""] = server.split(" ");
  return classPortError({
    what: {
      en: `class serve runs already: process ${pid}, port ${port}`,
      zh: `class serve 已经在运行：进程 ${pid}，端口 ${port}`,
    },
    why: { en: "a machine serves one class at a time", zh: "一台机器同时只能开放一个课堂" },
    hint: suggest(
      {
        en: "{0}   shows that class; Ctrl-C in its terminal ends it, and keeps it",
        zh: "{0}   查看那个课堂；在它的终端按 Ctrl-C 结束，内容会保留",
      },
      "storm-lab class board",
    ),
  });
}

function listenError(host: string, port: number, cause: NetError): StormLabError {
  const isBusy = cause.code === "EADDRINUSE";
  return classPortError({
    what: isBusy
      ? { en: `port ${port} is taken`, zh: `端口 ${port} 已被占用` }
      : {
          en: `this machine cannot listen at ${host}:${port} (${cause.code})`,
          zh: `本机无法在 ${host}:${port} 上监听（${cause.code}）`,
        },
    why: isBusy
      ? { en: "another program listens there", zh: "另一个程序在那里监听" }
      : {
          en: "the address is not one of this machine, or the port needs root",
          zh: "这个地址不属于本机，或者这个端口需要 root 权限",
        },
    hint: isBusy
      ? suggestCommand(`storm-lab class serve --port ${port === 65_535 ? port - 1 : port + 1}`)
      : suggest(
          { en: "{0}   finds an address and a port itself", zh: "{0}   会自己找地址和端口" },
          "storm-lab class serve",
        ),
    cause,
  });
}

const classPortError = defineError({
  code: "SL-CLASS-PORT",
  meaning: {
    en: "class serve cannot listen on the port that the students connect to.",
    zh: "class serve 无法在学生连接的端口上监听。",
  },
  hint: {
    en: "End the other class serve or program, or give --port; students then join again with the new join code.",
    zh: "结束另一个 class serve 或占用端口的程序，或用 --port 换一个端口，学生再用新口令加入。",
  },
  exitCode: exitCodes.conflict,
});
