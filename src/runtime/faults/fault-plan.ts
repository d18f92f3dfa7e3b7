/**
 * The fault plan lists a cluster's nodes and the network faults between them. It is a small file that every process of
 * the cluster reads. This code is pure.
 */

export interface FaultPlan {
  readonly v: 1;
  readonly nodes: readonly FaultNode[];
  readonly faults: readonly NetworkFault[];
}

/** A node and the addresses of its processes. */
export interface FaultNode {
  readonly name: string;
  /** Addresses that belong to this node alone. */
  readonly hosts: readonly string[];
  /** `host:port` of each process, where several nodes share an address. */
  readonly places: readonly string[];
}

/** A fault that applies between each node of `a` and each node of `b`, in both directions. */
export interface NetworkFault {
  readonly id: number;
  readonly kind: "partition" | "delay";
  readonly a: readonly string[];
  readonly b: readonly string[];
  /** The added latency in each direction, for a `delay` fault. */
  readonly delayMs: number;
}

/** The network faults in effect between two nodes. */
export interface GateState {
  /** True means that bytes wait until the fault is over. */
  readonly cut: boolean;
  readonly delayMs: number;
}

export const openGate: GateState = { cut: false, delayMs: 0 };

/** Throws when the text is not a plan. */
export function parseFaultPlan(text: string): FaultPlan {
  const plan = JSON.parse(text) as FaultPlan;
  if (plan.v !== 1 || !Array.isArray(plan.nodes) || !Array.isArray(plan.faults)) throw new Error("no fault plan");
  return plan;
}

/** Returns the cluster node that listens at this host and port, or null. */
export function findNode({ nodes }: FaultPlan, host: string, port: number): string | null {
  const endpoint = `${host}:${port}`;
  return nodes.find(({ hosts, places }) => places.includes(endpoint) || hosts.includes(host))?.name ?? null;
}

export function computeGateState({ faults }: FaultPlan, own: string, other: string): GateState {
  const between = faults.filter(
    ({ a, b }) => own !== other && ((a.includes(own) && b.includes(other)) || (b.includes(own) && a.includes(other))),
  );
  if (between.length === 0) return openGate;
  return {
    cut: between.some(({ kind }) => kind === "partition"),
    delayMs: between.reduce((sum, { kind, delayMs }) => sum + (kind === "delay" ? delayMs : 0), 0),
  };
}
