/** Serves the logs of one machine to a log viewer on another. */
import type { Runtime } from "../../runtime/index.ts";
import { readAt } from "./log-bytes.ts";
import { type LogFile, type LogFolders, LogLocator } from "./log-locator.ts";

export interface NodeLogs {
  /** Lists all logs, or only the worker logs of the topology `id`. */
  listLogs(request: { readonly id?: string | undefined }): Promise<readonly Omit<LogFile, "host">[]>;
  /** Returns at most 1 MiB. `size` is the size of the whole file, and is absent if the log does not exist. */
  readLog(
    request: Pick<LogFile, "name" | "isDaemon"> & { readonly position: number; readonly length: number },
  ): Promise<{ readonly size?: number | undefined; readonly bytes: Uint8Array }>;
}

const partBytesMax = 1024 * 1024;

/** Creates the log service. It serves only the files that `LogLocator` finds, and its calls reject with `FsError`. */
export function createNodeLogs(runtime: Runtime, folders: () => Promise<LogFolders>): NodeLogs {
  const locator = new LogLocator(runtime, folders);
  return {
    listLogs: ({ id }) => locator.list(id),
    readLog: async ({ name, isDaemon, position, length }) => {
      const location = await locator.find(name, isDaemon, null);
      if (location === null) return { bytes: new Uint8Array() };
      const file = await runtime.fs.open(location.path, "read");
      const bytes = await readAt(file, position, Math.min(length, partBytesMax)).finally(() => file.close());
      return { size: location.size, bytes };
    },
  };
}
