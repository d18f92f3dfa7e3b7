/** Describes what a migration will do, and checks whether the other engine can run the topologies. */

import type { StormLabError } from "../../src/base/index.ts";
import { topologyFromThrift } from "../../src/code/index.ts";
import { type Language, type Text, textIn } from "../../src/language/index.ts";
import { isJavaTopology } from "../../src/wire/thrift/index.ts";
import { type ApacheSoftware, clusterFileOf, getText, isThere, siteOf, softwareIn, workersStormOf } from "../index.ts";
import { lackOf } from "./lacks.ts";
import { cannotRun } from "./migrate-errors.ts";
import { type Migration, titles } from "./migration.ts";
import type { RunningTopology } from "./running.ts";
import { migrateText } from "./texts.ts";

/** Returns Apache's programs that this machine needs after the migration. */
export function softwareFor({ place, wanted, to }: Migration, running: readonly RunningTopology[]): ApacheSoftware[] {
  const hasWorkers = to === "storm-lab" && running.some(({ topology }) => isJavaTopology(topology));
  const ofWorkers = hasWorkers ? [softwareIn(place.home, "apache-storm", workersStormOf(wanted.spec))] : [];
  return [...siteOf(place, wanted).software, ...ofWorkers];
}

/** Throws SL-MIGRATE-LACKS, which names all topologies that cannot run. */
export async function requireRunnable(migration: Migration, running: readonly RunningTopology[]): Promise<void> {
  const { to } = migration;
  const lacks: { readonly name: string; readonly lack: StormLabError }[] = [];
  for (const one of running) {
    const lack = await lackOf(migration, one);
    if (lack !== null) lacks.push({ name: one.base.name, lack });
  }
  if (lacks.length === 0) return;
  const reasons = (language: Language) =>
    lacks
      .map(({ name, lack: { words } }) => `${name}: ${textIn(language, words.what)}: ${textIn(language, words.why)}`)
      .join("; ");
  throw cannotRun(
    titles[to],
    lacks.map(({ name }) => name),
    { en: reasons("en"), zh: reasons("zh") },
  );
}

/** The new version of the file from which a person has made the cluster. */
export interface PersonsFile {
  readonly path: string;
  readonly text: string;
}

/** What a migration will do. */
export interface MigrationPlan {
  /** What the user agrees to. */
  readonly action: Text;
  /** The heading of the steps. It tells whether an earlier attempt is continued. */
  readonly summary: Text;
  readonly steps: readonly Text[];
  /** The `host:port` of each DRPC server. They stay the same. */
  readonly drpcAddresses: readonly string[];
  /** True: topologies will need storm-lab on Apache Storm's nodes, and there is no executable to send there. */
  readonly lacksExecutable: boolean;
}

/** `own` is the person's file, if it changes too. */
export async function describeMigration(
  migration: Migration,
  running: readonly RunningTopology[],
  own: PersonsFile | null,
): Promise<MigrationPlan> {
  const { place, name, layout, wanted, from, to, kept } = migration;
  const engine = titles[to];
  const software = await Promise.all(
    softwareFor(migration, running).map(async (one) => ((await isThere(place.runtime, one)) ? [] : [one])),
  );
  const names = running.map(({ base }) => base.name);
  const all = [...new Set([...(await kept.topologies()), ...names])].join(", ");
  const zookeeper = wanted.spec.zookeeper.engine;
  const file = `${clusterFileOf(place, name)}${own === null ? "" : `, ${own.path}`}`;
  const lines: Text[] = [
    ...software.flat().map(getText),
    ...(names.length === 0 ? [] : [migrateText("keep", { names: names.join(", ") })]),
    ...(names.length === 0 ? [] : [migrateText("stop", { names: names.join(", ") })]),
    ...(from === to ? [] : [migrateText("daemons")]),
    migrateText("file", { file, engine: to, zookeeper }),
    migrateText("start", { engine }),
    ...(all === "" ? [] : [migrateText("submit", { names: all })]),
  ];
  const isHalfDone = from === to && all !== "";
  const needsExecutable = ({ topology }: RunningTopology) =>
    !isJavaTopology(topology) && topologyFromThrift(topology).components.some(({ shell }) => shell === undefined);
  return {
    action: migrateText("summary", { name, engine }),
    summary: migrateText(isHalfDone ? "goOnSummary" : "summary", { name, engine }),
    steps: lines,
    drpcAddresses: layout.nodes
      .slice(0, layout.spec.drpc.count)
      .map(({ address }) => `${address}:${layout.ports.drpc}`),
    lacksExecutable: to === "apache-storm" && place.executable === null && running.some(needsExecutable),
  };
}
