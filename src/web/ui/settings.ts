/** Reads the ui daemon's settings from storm.yaml, once at its start. */
import { listenHost } from "../../runtime/index.ts";
import { listHostNames, type StormConf } from "../../storm/conf/index.ts";
import type { CleanerSettings } from "../logviewer/index.ts";
import type { GuardSettings } from "./guard.ts";

export interface UiSettings {
  /** The listen address, or null for all interfaces. */
  readonly host: string | null;
  readonly port: number;
  /** Null means that logs are served only on `port`. */
  readonly logviewerPort: number | null;
  /** The folder of a cluster on this machine, to serve the logs of all its nodes. Null serves only `ownLogs`. */
  readonly clusterFolder: string | null;
  /** The name of this node, and its log folder. */
  readonly ownLogs: { readonly host: string; readonly folder: string };
  /** The folder in which this node's supervisor and workers store their state. */
  readonly localDir: string;
  /** The age at which a worker's heartbeat no longer counts. */
  readonly workerSilentMs: number;
  readonly cleaner: CleanerSettings;
  /** The host names under which the daemon may be reached. */
  readonly names: readonly string[];
  readonly guard: GuardSettings;
}

export function readSettings(conf: StormConf): UiSettings {
  const name = conf.getString("ui.host");
  const own = conf.get("storm.local.hostname");
  const token = conf.get("storm-lab.ui.token");
  const clusterFolder = conf.get("storm-lab.logviewer.cluster.dir");
  const logviewerPort = conf.getNumber("logviewer.port");
  const host = name === "0.0.0.0" || name === "::" ? null : (listenHost(name) ?? name);
  return {
    host,
    port: conf.getNumber("ui.port"),
    logviewerPort: logviewerPort === -1 ? null : logviewerPort,
    clusterFolder: typeof clusterFolder === "string" ? clusterFolder : null,
    ownLogs: { host: typeof own === "string" ? own : "localhost", folder: conf.getString("storm.log.dir") },
    localDir: conf.getString("storm.local.dir"),
    workerSilentMs: conf.getNumber("supervisor.worker.timeout.secs") * 1000,
    cleaner: readCleanerSettings(conf),
    names: listHostNames(conf),
    guard: {
      actionsEnabled: conf.getBoolean("ui.actions.enabled"),
      isOpen: host === null || listenHost(host) === null,
      token: typeof token === "string" ? token : null,
    },
  };
}

function readCleanerSettings(conf: StormConf): CleanerSettings {
  const readBytes = (key: string): number => conf.getNumber(key) * 1024 * 1024;
  const intervalSecs = conf.get("logviewer.cleanup.interval.secs");
  return {
    intervalMs: typeof intervalSecs === "number" ? intervalSecs * 1000 : null,
    ageMs: conf.getNumber("logviewer.cleanup.age.mins") * 60_000,
    sumBytesMax: readBytes("logviewer.max.sum.worker.logs.size.mb"),
    perWorkerBytesMax: readBytes("logviewer.max.per.worker.logs.size.mb"),
  };
}
