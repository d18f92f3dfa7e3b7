/**
 * The folders of a node's local disk, as in Storm. Supervisor and worker write there, and people and commands read
 * there, so all names are in this file. Source: ConfigUtils and ServerConfigUtils of Storm 2.8.
 */
import { urlEncode } from "../../runtime/index.ts";

/** The longest name of a file, in bytes. */
const fileNameBytesMax = 255;

/** Keys of LocalState. Source: LocalState of Storm 2.8. */
export const localStateKeys = {
  supervisorId: "supervisor-id",
  assignments: "local-assignments",
  approvedWorkers: "approved-workers",
  workerHeartbeat: "worker-heartbeat",
} as const;

/** Returns paths; makes nothing. */
export class NodePaths {
  /** `storm.local.dir`. */
  readonly local: string;
  /** `storm.log.dir`. */
  readonly logs: string;

  constructor(local: string, logs: string) {
    this.local = trimTrailingSlash(local);
    this.logs = trimTrailingSlash(logs);
  }

  /** The blob store of a nimbus. */
  get blobs(): string {
    return `${this.local}/blobs`;
  }

  get supervisorState(): string {
    return `${this.local}/supervisor/localstate`;
  }

  get stormDists(): string {
    return `${this.local}/supervisor/stormdist`;
  }

  /** The code and conf of a topology. The folder exists only when it is complete. */
  stormDist(topologyId: string): string {
    return `${this.stormDists}/${toStormDistName(topologyId)}`;
  }

  get workers(): string {
    return `${this.local}/workers`;
  }

  /** The folder of one worker process. */
  worker(workerId: string): string {
    return `${this.workers}/${workerId}`;
  }

  /**
   * Holds a file for each process of the worker.
   * The file is named by the process id, and contains the process's identity.
   */
  workerPids(workerId: string): string {
    return `${this.worker(workerId)}/pids`;
  }

  /** A LocalState with the worker's heartbeats. */
  workerHeartbeats(workerId: string): string {
    return `${this.worker(workerId)}/heartbeats`;
  }

  /** The logs of every worker that has had the slot. */
  artifacts(topologyId: string, port: number): string {
    return getArtifactsPath(this.logs, topologyId, port);
  }
}

/** The folder with the logs of every worker that has had the slot. `logDir`: `storm.log.dir`. */
export function getArtifactsPath(logDir: string, topologyId: string, port: number): string {
  return `${logDir}/workers-artifacts/${topologyId}/${port}`;
}

/** The files in `stormDist`. */
export const stormDistFiles = {
  jar: "stormjar.jar",
  code: "stormcode.ser",
  conf: "stormconf.ser",
} as const;

/**
 * Storm's Java worker looks for its code under the encoded id.
 * An id that would get too long stays, and only our own workers find it.
 */
function toStormDistName(topologyId: string): string {
  const encoded = urlEncode(topologyId);
  return encoded.length <= fileNameBytesMax ? encoded : topologyId;
}

/** Returns the id of the topology whose folder in `stormDists` has this name. No id has a `+` or a `%` of its own. */
export function parseStormDistName(name: string): string {
  return new URLSearchParams(`id=${name}`).get("id") ?? name;
}

function trimTrailingSlash(folder: string): string {
  return folder.length > 1 ? folder.replace(/\/+$/, "") : folder;
}

/** A worker whose event loop is blocked writes this file into its folder. Each line is an `ErrorReport` as JSON. */
export const hangFile = "hangs.jsonl";

/**
 * A worker that ends with large results writes this file into its folder, so that its supervisor waits for it.
 * The file is empty while the worker saves them. Afterwards it holds the milliseconds that this took.
 */
export const savingFile = "saving-results";

/** The supervisor reports this as the component's error. */
export interface ErrorReport {
  readonly componentId: string;
  readonly error: string;
}

/** A worker keeps its last warning about memory in this file of its folder, as JSON. */
export const memoryWarningFile = "memory-warning.json";
