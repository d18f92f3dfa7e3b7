/**
 * `StormSubmitter` works as in Storm: a program builds a topology and submits it. `storm-lab submit` sends it to the
 * cluster, `storm-lab local` runs it here, and a worker runs its own part of it. A program that was run directly with
 * `node` calls `storm-lab submit`.
 */
import { type ConfLike, type StormTopology, toConf, validateConf, validateTopologyName } from "../../topology/index.ts";
import { getSubmissionReceiver } from "./submission-receiver.ts";
import { submitAlone } from "./submit-alone.ts";

/**
 * Submits a topology from a program, as in Storm. Run the program by `storm-lab submit FILE`.
 *
 * @example
 * const builder = new TopologyBuilder();
 * builder.setSpout("lines", new FileSpout("texts"));
 * await StormSubmitter.submitTopology("read-lines", { "topology.workers": 2 }, builder.createTopology());
 */
export const StormSubmitter = {
  /**
   * Submits a topology, and resolves when the cluster has accepted it. On a worker, the call for the running topology
   * never resolves, which suspends the program. Rejects with SL-TOPOLOGY-NAME, SL-CONF-VALUE, SL-PROGRAM-ALONE,
   * SL-PROGRAM-SUBMIT, and the cluster's refusals.
   */
  submitTopology(name: string, conf: ConfLike | null, topology: StormTopology): Promise<void> {
    return submit(name, conf, topology, false);
  },

  /** The same as `submitTopology`: `storm-lab submit` shows the progress anyway. */
  submitTopologyWithProgressBar(name: string, conf: ConfLike | null, topology: StormTopology): Promise<void> {
    return submit(name, conf, topology, true);
  },
} as const;

async function submit(
  name: string,
  conf: ConfLike | null,
  topology: StormTopology,
  progressBar: boolean,
): Promise<void> {
  validateTopologyName(name);
  validateConf(toConf(conf), { en: "the topology configuration", zh: "topology 配置" });
  const receive = getSubmissionReceiver();
  if (receive === null) await submitAlone(name);
  else await receive({ name, conf, topology, progressBar });
}
