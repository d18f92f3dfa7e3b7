/** The service through which a supervisor serves its machine's logs to the ui daemon. */
import type { Runtime } from "../../runtime/index.ts";
import type { StormConf } from "../../storm/conf/index.ts";
import { createNodeLogs, type NodeLogs } from "../logviewer/index.ts";
import { logFolders } from "./log-folders.ts";
import { readSettings } from "./settings.ts";

/** Serves the folders that a ui daemon with this conf would serve. */
export function createLogService(runtime: Runtime, conf: StormConf): NodeLogs {
  return createNodeLogs(runtime, logFolders(runtime, readSettings(conf)));
}
