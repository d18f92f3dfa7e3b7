/** Finds and opens the logs of all nodes: in the folders of this machine, and on other machines. */
import {
  defineError,
  exitCodes,
  getErrorMessage,
  type StormLabError,
  suggest,
  verbatim,
} from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { LogHandle } from "./log-bytes.ts";
import { type LogFile, type LogFolders, LogLocator } from "./log-locator.ts";
import type { NodeLogs } from "./node-logs.ts";

export interface LogSources {
  /** Returns the current folders. */
  readonly folders: () => Promise<LogFolders>;
  /** Returns the nodes on other machines, by host. Default: none. */
  readonly listRemoteNodes?: () => Promise<ReadonlyMap<string, NodeLogs>>;
}

export interface LogListing {
  readonly logs: readonly LogFile[];
  /** The hosts whose logs are missing, because they were unreachable. */
  readonly unreachable: readonly string[];
}

export interface FoundLog extends Pick<LogFile, "host" | "name" | "size"> {
  open(): Promise<LogHandle>;
}

/** Thrown when a node is unreachable, so that it is unknown whether the log exists. */
export const unreachableNodeError = defineError({
  code: "SL-LOGS-UNREACHABLE",
  meaning: {
    en: "The UI cannot read a node's logs because no storm-lab supervisor is responding on that node.",
    zh: "UI 无法读取某个节点的日志，因为该节点上的 storm-lab supervisor 无响应。",
  },
  hint: { en: "Use `storm-lab logs` instead.", zh: "请改用 `storm-lab logs`。" },
  exitCode: exitCodes.noCluster,
  describe: (host: string, cause?: unknown) => ({
    what: { en: `no storm-lab supervisor is responding on ${host}`, zh: `${host} 上的 storm-lab supervisor 无响应` },
    why:
      cause === undefined
        ? { en: "the supervisor is stopped, or the host is unreachable", zh: "supervisor 已停止，或无法连接该主机" }
        : verbatim(getErrorMessage(cause)),
    hint: suggest({ en: "use `{0}` instead", zh: "请改用 `{0}`" }, "storm-lab logs"),
    cause,
  }),
});

export class ClusterLogs {
  readonly #runtime: Runtime;
  readonly #locator: LogLocator;
  readonly #sources: LogSources;

  constructor(runtime: Runtime, sources: LogSources) {
    this.#runtime = runtime;
    this.#locator = new LogLocator(runtime, sources.folders);
    this.#sources = sources;
  }

  /** Lists all logs, or those of one topology's workers. `onlyHost` null means all hosts. */
  async list(id: string | undefined, onlyHost: string | null): Promise<LogListing> {
    const unreachable: string[] = [];
    const remote = (await this.#selectNodes(onlyHost)).map(async ([host, node]) => {
      try {
        return (await node.listLogs({ id })).map((log) => ({ ...log, host }));
      } catch (error) {
        this.#runtime.log.debug(`No list of logs from ${host}: ${getErrorMessage(error)}`);
        unreachable.push(host);
        return [];
      }
    });
    const logs = (await Promise.all([this.#locator.list(id), ...remote])).flat();
    return { logs: logs.filter(({ host }) => onlyHost === null || host === onlyHost), unreachable: unreachable.sort() };
  }

  /** Returns null if no node has the log. Rejects with SL-LOGS-UNREACHABLE if it may be on an unreachable node. */
  async find(name: string, isDaemon: boolean, onlyHost: string | null): Promise<FoundLog | null> {
    const own = await this.#locator.find(name, isDaemon, onlyHost);
    if (own !== null) return { ...own, name, open: () => this.#runtime.fs.open(own.path, "read") };
    let failure: StormLabError | null = null;
    for (const [host, node] of await this.#selectNodes(onlyHost)) {
      const read = (position: number, length: number) => node.readLog({ name, isDaemon, position, length });
      try {
        const { size } = await read(0, 0);
        if (size !== undefined) return { host, name, size, open: () => Promise.resolve(openRemoteLog(size, read)) };
      } catch (error) {
        failure ??= unreachableNodeError(host, error);
      }
    }
    if (failure !== null) throw failure;
    return null;
  }

  async #selectNodes(onlyHost: string | null): Promise<[string, NodeLogs][]> {
    const nodes = [...((await this.#sources.listRemoteNodes?.()) ?? [])];
    return nodes.filter(([host]) => onlyHost === null || host === onlyHost);
  }
}

function openRemoteLog(
  size: number,
  read: (position: number, length: number) => ReturnType<NodeLogs["readLog"]>,
): LogHandle {
  return {
    size: () => Promise.resolve(size),
    close: () => Promise.resolve(),
    read: async (into, position) => {
      if (position >= size) return 0;
      const { bytes } = await read(position, into.length);
      into.set(bytes);
      return bytes.length;
    },
  };
}
