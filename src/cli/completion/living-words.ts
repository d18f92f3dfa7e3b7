/** Finds words that are not in the table of commands: existing clusters, their processes, running topologies and error codes. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { CommandContext, CompletedKind } from "../command.ts";
import { clusterHome } from "../commands/cluster/place.ts";

/** A shell waits for the answer. */
const nimbusTimeoutMs = 2000;

/**
 * `words` is the whole line, which may name a cluster. If something cannot be found out, nothing is offered, since a shell cannot show an
 * error.
 */
export async function livingWords(
  kind: CompletedKind,
  words: readonly string[],
  context: CommandContext,
): Promise<readonly string[]> {
  switch (kind) {
    case "cluster":
      return namesIn(clustersFolder());
    case "process":
      return processWords(clusterOf(words));
    case "error-code":
      return Object.keys((await import("../error-registry.ts")).allErrorCodes);
    case "topology":
      return topologyNames(words, context);
    case "file":
      return [];
  }
}

function processWords(cluster: string | null): readonly string[] {
  if (cluster === null) return [];
  const folder = join(clustersFolder(), cluster);
  const daemons = namesIn(join(folder, "run")).flatMap((name) => (name.endsWith(".pid") ? [name.slice(0, -4)] : []));
  const nodes = namesIn(folder).filter((name) => /^node\d+$/.test(name));
  const roles = daemons.map((name) => name.replace(/\d+$/, ""));
  return [...new Set([...nodes, ...daemons, ...roles, ...(daemons.length === 0 ? [] : ["worker"])])].sort();
}

async function topologyNames(words: readonly string[], context: CommandContext): Promise<readonly string[]> {
  const cluster = clusterOf(words);
  if (cluster === null && !words.includes("--config")) return [];
  const [{ NimbusClient }, { openClientFrom }] = await Promise.all([
    import("../../client/index.ts"),
    import("../commands/storm-conf.ts"),
  ]);
  const source = { cluster: cluster ?? undefined, file: valueBehind("--config", words) };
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
function clusterOf(words: readonly string[]): string | null {
  const named = valueBehind("--cluster", words) ?? process.env.STORM_LAB_CLUSTER ?? "";
  const names = namesIn(clustersFolder());
  return named !== "" ? named : names.length === 1 ? (names[0] ?? null) : null;
}

function valueBehind(flag: string, words: readonly string[]): string | undefined {
  const given = words.filter((word) => word !== "=");
  const at = given.indexOf(flag);
  return at < 0 ? undefined : given[at + 1];
}

function clustersFolder(): string {
  return join(clusterHome(), "clusters");
}

function namesIn(folder: string): string[] {
  return existsSync(folder) ? readdirSync(folder).sort() : [];
}
