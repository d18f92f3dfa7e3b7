/**
 * Defines how the `target` in cluster.yaml affects the cluster's layout and files. Code that runs before there is a
 * `Site` reads these traits, and never the target's name. This code is pure.
 */

/** The values of `target` in cluster.yaml. */
export type Target = "processes" | "containers" | "ssh";

export interface TargetTraits {
  /**
   * True means that all nodes share one machine, so their ports must differ.
   * Their folders are in the cluster's folder, and `home` has no effect.
   */
  readonly sharesMachine: boolean;
  /**
   * True means that the nodes are the machines that `hosts` lists, in that order. Other machines can reach their ports.
   */
  readonly usesHostList: boolean;
  /**
   * True means that storm-lab creates the nodes' machines with all required software, and can delete them even when
   * they are stopped.
   */
  readonly createsMachines: boolean;
  /** True means that other machines may change the cluster, so the state on its hosts is authoritative. */
  readonly isShared: boolean;
  /** True means that a Prometheus server can run as a daemon of the cluster. */
  readonly canRunPrometheus: boolean;
}

const traitsByTarget: Readonly<Record<Target, TargetTraits>> = {
  processes: {
    sharesMachine: true,
    usesHostList: false,
    createsMachines: false,
    isShared: false,
    canRunPrometheus: true,
  },
  containers: {
    sharesMachine: false,
    usesHostList: false,
    createsMachines: true,
    isShared: false,
    canRunPrometheus: false,
  },
  ssh: { sharesMachine: false, usesHostList: true, createsMachines: false, isShared: true, canRunPrometheus: false },
};

export function getTraits({ target }: { readonly target: Target }): TargetTraits {
  return traitsByTarget[target];
}
