/**
 * Sends supervisors their new assignments at once. This is best effort, as in Storm:
 * a supervisor that was not reached reads its assignment from ZooKeeper.
 */

import { connectThrift } from "../../../network/rpc/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { type Assignment, Supervisor, type SupervisorInfo } from "../../../platform/wire/thrift/index.ts";
import type { Runtime } from "../../../runtime/index.ts";

export interface Push {
  readonly node: string;
  readonly host: string;
  readonly port: number;
  /** All assignments of the node, by topology id. */
  readonly assignments: ReadonlyMap<string, Assignment>;
}

/** Storm's nimbus.assignments.service.threads. */
const atOnceMax = 10;
const timeoutMs = 5000;

export class AssignmentPush {
  readonly #runtime: Runtime;
  /** The newest assignments for each node. Older ones that were not sent are replaced. */
  readonly #waiting = new Map<string, Push>();
  readonly #busy = new Set<string>();
  readonly #stopped = new AbortController();

  constructor(runtime: Runtime) {
    this.#runtime = runtime;
  }

  send(push: Push): void {
    this.#waiting.set(push.node, push);
    this.#pump();
  }

  stop(): void {
    this.#waiting.clear();
    this.#stopped.abort();
  }

  #pump(): void {
    for (const [node, push] of this.#waiting) {
      if (this.#busy.size >= atOnceMax || this.#stopped.signal.aborted) return;
      if (this.#busy.has(node)) continue;
      this.#waiting.delete(node);
      this.#busy.add(node);
      void this.#deliver(push).finally(() => {
        this.#busy.delete(node);
        this.#pump();
      });
    }
  }

  async #deliver({ node, host, port, assignments }: Push): Promise<void> {
    try {
      const client = await connectThrift({
        runtime: this.#runtime,
        host,
        port,
        service: Supervisor,
        connectTimeoutMs: timeoutMs,
        timeoutMs,
        signal: this.#stopped.signal,
      });
      try {
        await client.calls.sendSupervisorAssignments({ assignments: { storm_assignment: assignments } });
      } finally {
        await client.close();
      }
    } catch (error) {
      if (this.#stopped.signal.aborted) return;
      this.#runtime.log.info(
        `Could not send assignments to supervisor ${node} at ${host}:${port}, it will read them from ZooKeeper: ${getErrorMessage(error)}`,
      );
    }
  }
}

/** `assignments` are the node's assignments. Returns null if the supervisor is absent or has not published its port. */
export function pushTo(
  node: string,
  info: SupervisorInfo | undefined,
  assignments: ReadonlyMap<string, Assignment>,
): Push | null {
  if (info?.server_port === undefined) return null;
  return { node, host: info.hostname, port: info.server_port, assignments };
}

/** Returns each node's assignments, by topology id. */
export function groupAssignmentsByNode(
  nodes: Iterable<string>,
  assignments: ReadonlyMap<string, Assignment>,
): Map<string, Map<string, Assignment>> {
  const byNode = new Map(Array.from(nodes, (node) => [node, new Map<string, Assignment>()]));
  for (const [id, assignment] of assignments)
    for (const node of assignment.node_host.keys()) byNode.get(node)?.set(id, assignment);
  return byNode;
}

export function filterNodeAssignments(
  node: string,
  assignments: ReadonlyMap<string, Assignment>,
): Map<string, Assignment> {
  return new Map([...assignments].filter(([, { node_host }]) => node_host.has(node)));
}
