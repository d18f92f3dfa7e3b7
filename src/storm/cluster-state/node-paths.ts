/**
 * Defines Storm's directory layout on a node's local disk, which supervisors, workers and commands share. Source:
 * ConfigUtils and ServerConfigUtils of Storm 2.8.
 */
import type { ErrorInfo } from "../../platform/wire/thrift/index.ts";
import { urlEncode } from "../../runtime/index.ts";

/** The maximum length of a file name, in bytes. */
const fileNameBytesMax = 255;

/** Keys of LocalState. Source: LocalState of Storm 2.8. */
export const localStateKeys = {
  supervisorId: "supervisor-id",
  assignments: "local-assignments",
  approvedWorkers: "approved-workers",
  workerHeartbeat: "worker-heartbeat",
} as const;

/** Computes paths without creating any files. */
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

  /** Returns the log folder of a slot, which all of the topology's workers on that port share. */
  artifacts(topologyId: string, port: number): string {
    return getArtifactsPath(this.logs, topologyId, port);
  }
}

/** Returns the log folder that all of a topology's workers on one port share. `logDir` is `storm.log.dir`. */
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
 * Encodes the id as Storm's Java worker expects. If the result would be too long, the id is used unencoded, which only
 * storm-lab's workers support.
 */
function toStormDistName(topologyId: string): string {
  const encoded = urlEncode(topologyId);
  return encoded.length <= fileNameBytesMax ? encoded : topologyId;
}

/** Decodes the name of a folder in `stormDists` to a topology id. An id never contains `+` or `%`. */
export function parseStormDistName(name: string): string {
  return new URLSearchParams(`id=${name}`).get("id") ?? name;
}

function trimTrailingSlash(folder: string): string {
  return folder.length > 1 ? folder.replace(/\/+$/, "") : folder;
}

/** A worker whose event loop is blocked writes this file into its folder. Each line is an `ErrorReport` as JSON. */
export const hangFile = "hangs.jsonl";

/** While user code blocks its heartbeats, a worker keeps creating this empty file in its folder as a sign of life. */
export const blockedFile = "blocked";

/**
 * A worker creates this file in its folder when it saves large results at shutdown, so that its supervisor waits. The
 * file is empty during the save, and afterwards contains the duration in milliseconds.
 */
export const savingFile = "saving-results";

/** An error that a worker writes to a file, for the supervisor to report on behalf of the component. */
export interface ErrorReport extends Pick<ErrorInfo, "error" | "kind" | "headline_zh"> {
  readonly componentId: string;
}

/** A worker keeps its last warning about memory in this file of its folder, as JSON. */
export const memoryWarningFile = "memory-warning.json";
