/** Describes the hosts on which a topology may run. */

export interface Placement {
  readonly topologyName: string;
  /** The hosts that have a supervisor. */
  readonly hosts: readonly string[];
  /** The only host on which the topology may run. Null allows any. */
  readonly chosenHost: string | null;
  /** False if the engine is Apache Storm, which does not move a topology to the host of its files. */
  readonly followsFiles: boolean;
}
