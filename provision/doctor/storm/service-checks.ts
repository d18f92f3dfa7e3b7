/**
 * Slower checks that go beyond the health diagnosis: ZooKeeper's data and clock, and the host name that nimbus
 * advertises. This code is pure.
 */

import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { error, warning } from "../finding.ts";
import type { ServiceFacts, ZooKeeperFacts } from "./service-facts.ts";

/**
 * Checks the daemons. If ZooKeeper is down, only that is reported. `clusterOption` selects the cluster in suggested
 * commands, such as `--config storm.yaml`.
 */
export function checkServices({ memory, unreadable, leader }: ServiceFacts, clusterOption: string): Problem[] {
  const { servers, root, state } = memory;
  if (state === "unreachable") return [error("SL-DOCTOR-ZK-UNREACHABLE", { servers }, servers)];
  if (state === "refused") return [error("SL-DOCTOR-ZK-ROOT-REFUSED", { root, servers }, root)];
  const { problem = "" } = memory;
  return [
    ...(state === "failed" ? [warning("SL-DOCTOR-UNCHECKED", { subject: root, problem }, servers)] : []),
    ...(state === "missing" ? [error("SL-DOCTOR-ZK-ROOT", { root, servers }, root)] : checkClocks(memory)),
    ...unreadable.slice(0, unreadableShownMax).map(({ path, what, isOfStorm }) => {
      const command = isOfStorm ? `zk get ${quoteTypedArg(path)}` : `zk delete ${quoteTypedArg(path)} --recursive`;
      return warning("SL-DOCTOR-ZNODE", { what }, path, `storm-lab ${command} ${clusterOption}`);
    }),
    ...(leader?.problem ? [error("SL-DOCTOR-NIMBUS-NAME", { ...leader, problem: leader.problem }, leader.seed)] : []),
  ];
}

/** The maximum number of unreadable znodes to report at a time. */
const unreadableShownMax = 20;
/** The tolerated clock skew. Storm's shortest default timeouts are 30 s, but 5 s with the classroom pace. */
export const skewMaxMs = 3000;

function checkClocks({ aheadMs, clocks, servers }: ZooKeeperFacts): Problem[] {
  const all = [{ host: "localhost", aheadMs }, ...clocks];
  return all
    .filter((one) => Math.abs(one.aheadMs) > skewMaxMs)
    .map((one) => warning("SL-DOCTOR-SKEW", { host: one.host, seconds: Math.round(one.aheadMs / 1000) }, servers));
}
