/**
 * Makes start-all.sh and stop-all.sh for the machine that controls a cluster on hosts. Like the tutorial's scripts,
 * they log in to one host after the other with plain `ssh`, and run the host's own script of the same name.
 * This code is pure.
 */
import { must, quoteShellArg } from "../../src/platform/base/index.ts";
import type { SshHostSpec } from "./cluster-spec.ts";
import { type ClusterLayout, getFolderOnNode, type Node } from "./layout.ts";
import { getNodeHostName } from "./node-part.ts";
import { buildClientLines, formatFirewallCheck } from "./scripts.ts";
import { hasNimbus } from "./storm-yaml.ts";

/** Returns start-all.sh. `program` is the storm-lab command, which checks once for a firewall at the end. */
export function startHostsScript(layout: ClusterLayout, program: readonly string[]): string {
  return buildHostsScript(layout, "start-all.sh", "Starts", [
    "only=daemons",
    listLogins(layout, layout.nodes),
    buildClientLines(program),
    formatFirewallCheck(layout),
  ]);
}

/** Returns stop-all.sh. It stops every nimbus first, or nimbus would move all work to the last running host. */
export function stopHostsScript(layout: ClusterLayout): string {
  const nimbusNodes = layout.nodes.filter((node) => hasNimbus(layout, node));
  return buildHostsScript(layout, "stop-all.sh", "Stops", [
    "# Nimbus stops first, so that every worker keeps its slot.",
    "only=nimbus",
    listLogins(layout, nimbusNodes),
    "only=",
    listLogins(layout, layout.nodes.toReversed()),
  ]);
}

function listLogins(layout: ClusterLayout, order: readonly Node[]): string {
  const { spec, nodes } = layout;
  const lines = order.map((node) => {
    const index = nodes.indexOf(node);
    const login = buildLoginArgs(must(spec.hosts[index], `the host of ${node.name}`));
    const args = [getNodeHostName(layout, node.name), getFolderOnNode(layout, index + 1), ...login];
    return `on ${args.map(quoteShellArg).join(" ")}`;
  });
  return lines.join("\n");
}

function buildHostsScript({ spec }: ClusterLayout, name: string, does: string, lines: readonly string[]): string {
  return `#!/usr/bin/env bash
# ${does} the cluster ${spec.name}: it runs ${name} on each host. storm-lab wrote this file. You can read and run it.

# on NODE FOLDER ARGS…: FOLDER is the cluster's folder on the node. ARGS are the ssh arguments for logging in to the node.
on() {
  local node=$1 script=$2/${name}
  shift 2
  echo "$node:"
  ssh -o ConnectTimeout=10 -o ServerAliveInterval=5 "$@" "$script" $only </dev/null
  case $? in
    0) return ;;
    127) echo "$node has no $script: storm-lab up puts it there" >&2 ;;
    255) echo "$node cannot be reached" >&2 ;;
    *) echo "$node did not do all of it" >&2 ;;
  esac
  failed=1
}

failed=0 only=
${lines.join("\n")}
exit $failed
`;
}

/** Returns the `ssh` arguments for a host. Absent values come from ~/.ssh/config, as with `up`. */
function buildLoginArgs({ host, user, port, identityFile, proxyJump }: SshHostSpec): string[] {
  return [
    ...(port === undefined ? [] : ["-p", `${port}`]),
    ...(identityFile === undefined ? [] : ["-i", identityFile]),
    ...(proxyJump === undefined ? [] : ["-J", proxyJump]),
    user === undefined ? host : `${user}@${host}`,
  ];
}
