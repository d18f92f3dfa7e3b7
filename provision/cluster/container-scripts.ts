/**
 * Makes start-all.sh and stop-all.sh for the machine that runs a cluster in containers. They call storm-lab, since it
 * finds the engine without the command `docker`. This code is pure.
 */
import { buildProgramLines } from "./scripts.ts";

/** `program`: the command that starts storm-lab. The script also makes or starts the containers. */
export function startContainersScript(cluster: string, program: readonly string[]): string {
  return `${buildHead("Starts the containers and daemons", cluster, program)}
run up --file "$here/cluster.yaml"
`;
}

/** The containers go on running, like hosts, and keep their data. */
export function stopContainersScript(cluster: string, program: readonly string[]): string {
  return `${buildHead("Stops the daemons and workers", cluster, program)}
# Nimbus ends first, so that every worker keeps its slot.
run stop nimbus --accept-state-loss
run stop --accept-state-loss
`;
}

function buildHead(does: string, cluster: string, program: readonly string[]): string {
  return `#!/usr/bin/env bash
# ${does} of the cluster ${cluster}. storm-lab wrote this file. You can read and run it.
cd "$(dirname "\${BASH_SOURCE[0]}")" || exit 1
${buildProgramLines(program)}
export STORM_LAB_HOME=\${here%/clusters/*}
run() { "\${storm_lab[@]}" "$@" --cluster ${cluster}; }
`;
}
