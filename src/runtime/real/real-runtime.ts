/** Implements the Runtime with Node's APIs. */

import { isMainThread } from "node:worker_threads";
import { defineError, isWindows } from "../../platform/base/index.ts";
import { withListenerCheck } from "../access/listener-check.ts";
import { createRestrictedNet } from "../access/restricted-net.ts";
import { createFaultyLinks, createFaultyNet } from "../faults/faulty-network.ts";
import { Gates } from "../faults/gates.ts";
import { createLog, type LogSink } from "../log.ts";
import type { Links, Log, LogLevel, Runtime } from "../runtime.ts";
import { openAllowListFile } from "./allow-list-file.ts";
import { listBsdSockets } from "./bsd-sockets.ts";
import { readClusterPorts } from "./cluster-ports.ts";
import { realDatabases } from "./databases.ts";
import { createDesktopAccounts } from "./desktop-accounts.ts";
import { allowListVariable, type RuntimeEnvironment, readEnvironment } from "./environment.ts";
import { privateFileSystem, realFileSystem } from "./file-system.ts";
import { createGuardedLinks } from "./guarded-links.ts";
import { createLinuxAccounts } from "./linux-accounts.ts";
import { repairLocale } from "./locale.ts";
import { createOutputSink } from "./log-sinks.ts";
import { realNet } from "./net.ts";
import { openParentChannel, watchParent } from "./parent-channel.ts";
import { platform } from "./platform.ts";
import { createRealProcesses } from "./processes.ts";
import { createRealRandom } from "./random.ts";
import { setShortageLog } from "./shortages.ts";
import { openThreadChannel, realThreads } from "./threads.ts";
import { realClock, realTimers } from "./time.ts";
import { showUncaughtErrors } from "./uncaught-errors.ts";
import { watchFile } from "./watch-file.ts";
import { startParentWatchdog } from "./watchdogs.ts";
import { listenForSignals } from "./windows/signals.ts";
import { listWindowsSockets } from "./windows/sockets.ts";

export interface RealRuntimeOptions {
  /** The process's name in logs, such as `nimbus` or `worker-6700`. */
  readonly name: string;
  /** How to start this program again, for `spawn` of `storm-lab`: the executable, then its first arguments. */
  readonly self: { readonly command: readonly string[] };
  /** ZeroMQ's links, from `transport`. Without them, using `links` throws `SL-LINKS-ABSENT`. */
  readonly links?: Links;
  /**
   * True when this process runs user code, which may never return. The process then still ends with its parent.
   * Default false.
   */
  readonly runsUserCode?: boolean;
  /**
   * True means that only this user can read the files and folders that this process makes.
   * Default false: the umask decides.
   */
  readonly keepsFilesPrivate?: boolean;
  /**
   * The file that says who may connect to this process and to its children.
   * Default: `STORM_LAB_ALLOW_LIST`, or else every machine may, but no other account of this one.
   */
  readonly allowList?: string | undefined;
  /** True for an observer, whose connections the injected network faults don't affect. Default false. */
  readonly ignoresFaults?: boolean;
  /** The log destination. Default: stderr, as plain text or, with `STORM_LAB_LOG_FORMAT=json`, as JSON. */
  readonly sink?: LogSink;
  /** The minimum log level. Default: `STORM_LAB_LOG_LEVEL`, or `info`. */
  readonly level?: LogLevel;
}

const localAccounts =
  platform === "linux"
    ? createLinuxAccounts()
    : createDesktopAccounts(isWindows ? listWindowsSockets : listBsdSockets, (message) =>
        process.stderr.write(`${message}\n`),
      );

let isParentWatched = false;

/**
 * Creates a Runtime. Only the first in a process watches the parent and owns the channel to it. User code may create
 * more for its clients.
 */
export function createRealRuntime(options: RealRuntimeOptions): Runtime {
  const { allowList } = options;
  const isFirst = !isParentWatched;
  if (isFirst) repairLocale();
  const environment = readEnvironment(
    allowList === undefined ? undefined : { ...process.env, [allowListVariable]: allowList },
  );
  isParentWatched = true;
  if (isFirst && isMainThread) {
    watchParent(environment.lifeline);
    showUncaughtErrors();
    if (isWindows) listenForSignals();
  }
  if (options.runsUserCode === true && environment.lifeline !== "none") startParentWatchdog();
  const log = createLog({
    name: options.name,
    level: options.level ?? environment.logLevel,
    nowMs: realClock.nowMs,
    sink: options.sink ?? createOutputSink("stderr", environment.logFormat),
  });
  if (isFirst) setShortageLog(log);
  const faults = options.ignoresFaults === true ? null : environment.faults;
  const { net, links } = createNetwork({ ...environment, faults }, options.links ?? absentLinks, log);
  return {
    name: options.name,
    clock: realClock,
    timers: realTimers,
    random: createRealRandom(),
    net,
    links,
    fs: options.keepsFilesPrivate === true ? privateFileSystem : realFileSystem,
    databases: realDatabases,
    processes: createRealProcesses({
      selfCommand: options.self.command,
      environment,
      parent: isFirst ? (openThreadChannel() ?? openParentChannel()) : null,
    }),
    threads: realThreads,
    log,
  };
}

function createNetwork(
  { faults, allowList }: RuntimeEnvironment,
  zeromq: Links,
  log: Log,
): Pick<Runtime, "net" | "links"> {
  const runtime = { net: realNet, clock: realClock, timers: realTimers, random: createRealRandom(), log };
  const restricted = createRestrictedNet(runtime, {
    allowList: allowList === null ? null : openAllowListFile(allowList, log),
    accounts: localAccounts,
  });
  const net = withListenerCheck({ ...runtime, net: restricted }, localAccounts, readClusterPorts);
  const links = createGuardedLinks(zeromq, { net, log });
  if (faults === null) return { net, links };
  const gates = new Gates(faults.node, faults.file, realFileSystem, realTimers, watchFile);
  const parts = [gates, realTimers, realClock.monotonicMs] as const;
  return { net: createFaultyNet(net, ...parts), links: createFaultyLinks(links, ...parts) };
}

const absentLinks: Links = {
  pull: () => Promise.reject(linksAbsentError()),
  push: () => {
    throw linksAbsentError();
  },
  reply: () => Promise.reject(linksAbsentError()),
  request: () => {
    throw linksAbsentError();
  },
};

const linksAbsentError = defineError({
  code: "SL-LINKS-ABSENT",
  meaning: {
    en: "Code tried to connect to other workers, but its process was started without ZeroMQ.",
    zh: "这个进程启动时没有加载 worker 之间的通信模块，但有代码要用到它。",
  },
  hint: {
    en: "This is a bug in storm-lab. Run the command again with --verbose and include the output in a bug report.",
    zh: "这是 storm-lab 的 bug。请加上 --verbose 重新运行，并在报告 bug 时附上输出",
  },
  describe: () => ({
    what: { en: "This process cannot exchange tuples with other workers.", zh: "这个进程无法与其他 worker 交换 tuple" },
    why: { en: "This process was started without ZeroMQ.", zh: "这个进程启动时没有加载 ZeroMQ" },
  }),
});
