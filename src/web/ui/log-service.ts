/** The service through which a supervisor serves its machine's logs to the ui daemon. */
import type { Runtime } from "../../runtime/index.ts";
import type { StormConf } from "../../storm/conf/index.ts";
import type { NodeLogs } from "../logviewer/index.ts";

/** Serves the folders that a ui daemon with this conf would serve. Its code is loaded at the first call. */
export function createLogService(runtime: Runtime, conf: StormConf): NodeLogs {
  let loading: Promise<NodeLogs> | undefined;
  const load = () => {
    loading ??= loadNodeLogs(runtime, conf);
    return loading;
  };
  return {
    listLogs: async (request) => (await load()).listLogs(request),
    readLog: async (request) => (await load()).readLog(request),
  };
}

async function loadNodeLogs(runtime: Runtime, conf: StormConf): Promise<NodeLogs> {
  const { createNodeLogs } = await import("../logviewer/index.ts");
  const { logFolders } = await import("./log-folders.ts");
  const { readSettings } = await import("./settings.ts");
  return createNodeLogs(runtime, logFolders(runtime, readSettings(conf)));
}
