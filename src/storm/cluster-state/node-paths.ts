/**
 * The folders of a node's local disk, as in Storm. Supervisor and worker write there, and people and commands read there, so all names are
 * in this file. Source: ConfigUtils and ServerConfigUtils of Storm 2.8.
 */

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

  get supervisorState(): string {
    return `${this.local}/supervisor/localstate`;
  }

  get stormDists(): string {
    return `${this.local}/supervisor/stormdist`;
  }

  /** The code and conf of a topology. The folder exists only when it is complete. */
  stormDist(topologyId: string): string {
    return `${this.stormDists}/${topologyId}`;
  }

  get workers(): string {
    return `${this.local}/workers`;
  }

  /** The folder of one worker process. */
  worker(workerId: string): string {
    return `${this.workers}/${workerId}`;
  }

  /** Holds a file for each process of the worker. The file is named by the process id, and contains the process's identity. */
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

function trimTrailingSlash(folder: string): string {
  return folder.length > 1 ? folder.replace(/\/+$/, "") : folder;
}

/** A worker whose event loop is blocked writes this file into its folder. Each line is a `HangReport` as JSON. */
export const hangFile = "hangs.jsonl";

/** The supervisor reports this as the component's error. */
export interface HangReport {
  readonly componentId: string;
  readonly error: string;
}
