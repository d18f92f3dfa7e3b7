/** The writes that only the leader nimbus may perform. Each is a transaction that also verifies the leadership. */
import { pushAll } from "../../platform/base/index.ts";
import { Assignment, Credentials, LogConfig, ProfileRequest, StormBase } from "../../platform/wire/thrift/index.ts";
import type { Acl } from "../../platform/wire/zookeeper/index.ts";
import type { MultiPart } from "../../zookeeper/index.ts";
import type { Paths } from "./paths.ts";
import { stateContendedError } from "./state-errors.ts";
import { encodeValue, encodeVersion } from "./values.ts";
import type { Znodes } from "./znodes.ts";

export interface AssignmentChange {
  readonly id: string;
  readonly assignment: Assignment;
  /** True if the topology had no assignment. */
  readonly isNew: boolean;
}

const attemptsMax = 8;
/** This is half the size that ZooKeeper allows for a request. */
const transactionBytesMax = 512 * 1024;

/**
 * All methods throw SL-STATE-NOT-LEADER once another nimbus may be the leader, and SL-ZK-SESSION-EXPIRED. `id` is a
 * topology's id.
 */
export class LeaderWrites {
  readonly #znodes: Znodes;
  readonly #paths: Paths;
  readonly #secretAcl: readonly Acl[] | undefined;

  /**
   * `znodes` must use a leadership's write barrier. `secretAcl` is the ACL of nodes that only daemons may read, and
   * defaults to the client's ACL.
   */
  constructor(znodes: Znodes, paths: Paths, secretAcl?: readonly Acl[]) {
    this.#znodes = znodes;
    this.#paths = paths;
    this.#secretAcl = secretAcl;
  }

  /** Creates the parent znodes for the reports of the topology's workers. */
  async setupTopology(id: string): Promise<void> {
    await this.#znodes.makePath(this.#paths.workerBeats(id));
    await this.#znodes.makePath(this.#paths.topologyErrors(id));
  }

  /** Returns false when the topology already exists. */
  createStorm(id: string, base: StormBase): Promise<boolean> {
    return this.#znodes.create(this.#paths.storm(id), encodeValue(StormBase, base));
  }

  /** Returns false when the topology was changed or removed since this version was read. */
  replaceStorm(id: string, base: StormBase, version: number): Promise<boolean> {
    return this.#znodes.replace(this.#paths.storm(id), encodeValue(StormBase, base), version);
  }

  /** Returns false, and writes nothing, when the topology no longer exists. */
  async setAssignment(id: string, assignment: Assignment): Promise<boolean> {
    const path = this.#paths.assignment(id);
    const data = encodeValue(Assignment, assignment);
    const alive = { op: "check" as const, path: this.#paths.storm(id) };
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const changed = await this.#znodes.transact([alive, { op: "setData", path, data }]);
      if (changed === null) return true;
      if (changed.failed === 0) return false;
      const made = await this.#znodes.transact([alive, { op: "create", path, data }]);
      if (made === null) return true;
      if (made.failed === 0) return false;
      if (made.error === "SL-ZK-NO-NODE") await this.#znodes.makePath(this.#paths.base("assignments"));
    }
    throw stateContendedError({
      what: {
        en: `other clients repeatedly created and deleted ${path}`,
        zh: `${path} 被其他客户端反复创建和删除`,
      },
    });
  }

  /**
   * Writes all assignments in one transaction if they fit, so that readers never see a slot with two owners. Returns
   * false if the cluster changed since it was read, or the response was lost. Some assignments may then have been
   * written, so the caller must read the state again.
   */
  async setAssignments(changes: readonly AssignmentChange[]): Promise<boolean> {
    const parts = changes.map(({ id, assignment, isNew }): readonly MultiPart[] => [
      { op: "check", path: this.#paths.storm(id) },
      { op: isNew ? "create" : "setData", path: this.#paths.assignment(id), data: encodeValue(Assignment, assignment) },
    ]);
    for (const batch of splitIntoBatches(parts)) if ((await this.#znodes.transact(batch)) !== null) return false;
    return true;
  }

  /** Removes the assignment of a topology that is gone. */
  removeAssignment(id: string): Promise<void> {
    return this.#znodes.deleteTree(this.#paths.assignment(id));
  }

  /** Deletes the topology's StormBase and assignment in one transaction, so that no assignment can be written later. */
  async removeStorm(id: string): Promise<void> {
    await this.#znodes.deleteTree(this.#paths.credentials(id));
    await this.#znodes.deleteTree(this.#paths.logConfig(id));
    await this.#znodes.deleteTree(this.#paths.profilerConfigs(id));
    const base = { op: "delete" as const, path: this.#paths.storm(id) };
    const assignment = { op: "delete" as const, path: this.#paths.assignment(id) };
    for (let attempt = 0; attempt < attemptsMax; attempt++) {
      const both = await this.#znodes.transact([base, assignment]);
      if (both === null) return;
      if (both.error === "SL-ZK-NOT-EMPTY") {
        // Neither node normally has children. Delete the children that someone created manually, and retry.
        await this.#znodes.deleteBelow(both.failed === 0 ? base.path : assignment.path);
        continue;
      }
      if (both.failed === 0) {
        await this.removeAssignment(id);
        return;
      }
      if ((await this.#znodes.read(assignment.path)) === null && (await this.#znodes.transact([base])) === null) return;
    }
    throw stateContendedError({
      what: {
        en: `could not delete ${base.path} because other clients keep writing to it`,
        zh: `无法删除 ${base.path}：其他客户端持续写入`,
      },
    });
  }

  /** Deletes the znodes that the topology's workers left behind. */
  async removeWorkerData(id: string): Promise<void> {
    await this.#znodes.deleteTree(this.#paths.workerBeats(id));
    await this.#znodes.deleteTree(this.#paths.topologyErrors(id));
    await this.#znodes.deleteTree(this.#paths.backpressure(id));
  }

  setCredentials(id: string, credentials: Credentials): Promise<void> {
    return this.#znodes.put(this.#paths.credentials(id), encodeValue(Credentials, credentials), this.#secretAcl);
  }

  setLogConfig(id: string, config: LogConfig): Promise<void> {
    return this.#znodes.put(this.#paths.logConfig(id), encodeValue(LogConfig, config));
  }

  setProfileRequest(id: string, request: ProfileRequest): Promise<void> {
    const path = this.#paths.profilerConfig(id, request);
    return this.#znodes.put(path, encodeValue(ProfileRequest, request));
  }

  /** Sets the highest version that the blob has ever had. */
  setBlobMaxVersion(key: string, version: number): Promise<void> {
    return this.#znodes.put(this.#paths.blobMaxVersion(key), encodeVersion(version));
  }

  async removeBlob(key: string): Promise<void> {
    await this.#znodes.deleteTree(this.#paths.blobMaxVersion(key));
    await this.#znodes.deleteTree(this.#paths.blob(key));
  }
}

/** Groups changes into transactions that are within ZooKeeper's size limit. */
function* splitIntoBatches(changes: readonly (readonly MultiPart[])[]): Iterable<readonly MultiPart[]> {
  let batch: MultiPart[] = [];
  let bytes = 0;
  for (const parts of changes) {
    const more = parts.reduce(
      (sum, part) => sum + ("data" in part ? (part.data?.length ?? 0) : 0) + part.path.length,
      0,
    );
    if (batch.length > 0 && bytes + more > transactionBytesMax) {
      yield batch;
      batch = [];
      bytes = 0;
    }
    pushAll(batch, parts);
    bytes += more;
  }
  if (batch.length > 0) yield batch;
}
