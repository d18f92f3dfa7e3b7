/**
 * Generates start-all.sh and stop-all.sh for a cluster in containers. The scripts call storm-lab, because it can reach
 * the container engine without the `docker` command. This code is pure.
 */
import { buildClientLines } from "./scripts.ts";

/** Returns start-all.sh, which also creates or starts the containers. `program` is the storm-lab command. */
export function startContainersScript(cluster: string, program: readonly string[]): string {
  return `${buildHead("Starts the containers and daemons", cluster, program)}
run up --file "$here/cluster.yaml"
`;
}

/** Returns stop-all.sh, which stops the daemons but leaves the containers running with their data. */
export function stopContainersScript(cluster: string, program: readonly string[]): string {
  return `${buildHead("Stops the daemons and workers", cluster, program)}
# Nimbus stops first, so that every worker keeps its slot.
run stop nimbus --accept-state-loss
run stop --accept-state-loss
`;
}

function buildHead(does: string, cluster: string, program: readonly string[]): string {
  return `#!/usr/bin/env bash
# ${does} of the cluster ${cluster}. storm-lab wrote this file. You can read and run it.
${buildClientLines(program)}
run() { "\${storm_lab[@]}" "$@" --cluster ${cluster}; }
`;
}
