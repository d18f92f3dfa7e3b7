/** Computes completions that are not in the command table: clusters, processes, topologies and error codes. */

import { existsSync, readdirSync } from "node:fs";
import { join } from "../../platform/base/paths.ts";
import { getLabHome } from "../../runtime/index.ts";
import type { CommandContext, CompletionKind } from "../command.ts";

/** A short timeout, because the user's shell blocks during completion. */
const nimbusTimeoutMs = 2000;

/**
 * Returns the current values of one kind, such as topology names. `argv` is the whole line, which may name a cluster.
 * On failure the list is empty, because completion cannot show errors.
 */
export async function listDynamicCandidates(
  kind: CompletionKind,
  argv: readonly string[],
  context: CommandContext,
): Promise<readonly string[]> {
  switch (kind) {
    case "cluster":
      return listDirectory(getClustersFolder());
    case "process":
      return listProcessNames(findClusterName(argv));
    case "error-code":
      return Object.keys((await import("../error-explanations.ts")).getErrorExplanations("en"));
    case "topology":
      return fetchTopologyNames(argv, context);
    case "file":
      return [];
  }
}

function listProcessNames(cluster: string | null): readonly string[] {
  if (cluster === null) return [];
  const folder = join(getClustersFolder(), cluster);
  const daemons = listDirectory(join(folder, "run")).flatMap((name) =>
    name.endsWith(".pid") ? [name.slice(0, -4)] : [],
  );
  const nodes = listDirectory(folder).filter((name) => /^node\d+$/.test(name));
  const roles = daemons.map((name) => name.replace(/\d+$/, ""));
  return [...new Set([...nodes, ...daemons, ...roles, ...(daemons.length === 0 ? [] : ["worker"])])].sort();
}

async function fetchTopologyNames(argv: readonly string[], context: CommandContext): Promise<readonly string[]> {
  const cluster = findClusterName(argv);
  if (cluster === null && !argv.includes("--config")) return [];
  const [{ NimbusClient }, { openClientFrom }] = await Promise.all([
    import("../../storm/client/index.ts"),
    import("../commands/shared/storm-conf.ts"),
  ]);
  const source = { cluster: cluster ?? undefined, file: findFlagValue("--config", argv) };
  const signal = AbortSignal.timeout(nimbusTimeoutMs);
  const silent = { ...context, stderr: { ...context.stderr, write: () => {} }, interrupted: signal };
  try {
    const { runtime, conf } = await openClientFrom(silent, source, "complete");
    await using client = new NimbusClient({ runtime, conf, signal });
    return (await client.calls.getTopologySummaries()).map(({ name }) => name);
  } catch {
    return [];
  }
}

/** Returns the cluster that the line or the environment names, or else the only one. */
function findClusterName(argv: readonly string[]): string | null {
  const named = findFlagValue("--cluster", argv) ?? process.env.STORM_LAB_CLUSTER ?? "";
  const names = listDirectory(getClustersFolder());
  if (named !== "") return named;
  return names.length === 1 ? (names[0] ?? null) : null;
}

function findFlagValue(flag: string, argv: readonly string[]): string | undefined {
  const given = argv.filter((token) => token !== "=");
  const at = given.indexOf(flag);
  return at < 0 ? undefined : given[at + 1];
}

function getClustersFolder(): string {
  return join(getLabHome(), "clusters");
}

function listDirectory(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).sort() : [];
}
