/** The systems that storm-lab is compared with, by their name after `--peer`. */
import { apacheStormVersion } from "../../scripts/interop/apache-storm-jars.ts";
import { apacheZooKeeperVersion } from "../../scripts/interop/apache-zookeeper-jars.ts";
import { ApacheStorm } from "./apache-storm.ts";
import { type OtherCase, otherCases, type TopologyCase, topologyCases } from "./cases.ts";
import type { ComparedCluster } from "./compared-cluster.ts";
import { Flink, flinkVersion } from "./flink.ts";
import { flinkNotes, flinkOtherCases, flinkTopologyCases } from "./flink-cases.ts";
import { pipelineCases, pipelineNotes } from "./pipeline/cases.ts";
import { type Columns, flinkColumns, stormColumns } from "./report.ts";
import { windowCases, windowNotes } from "./windows/cases.ts";
import { yardsticks } from "./yardsticks.ts";

/** A group of cases that share one table. */
export interface Suite {
  /** The value of `--suite`. */
  readonly name: string;
  /** Whether the cases start their own programs and need no daemons. */
  readonly isLocal?: true;
  /** The estimated duration of one round of each `OtherCase`. */
  readonly roundSeconds: number;
  readonly topologyCases: readonly TopologyCase[];
  readonly otherCases: readonly OtherCase[];
  /** Paragraphs below the tables, which say how the sides differ. */
  readonly notes: readonly string[];
}

export interface Peer {
  readonly columns: Columns;
  readonly version: string;
  readonly suites: readonly Suite[];
  /** The warm-up time of the peer's JVM. */
  readonly warmUpMs: number;
  /** The length of a measured turn. */
  readonly measureMs: number;
  /** The estimated time per topology, including submission and kill but not warm-up. */
  readonly topologySeconds: number;
  /** Prepares everything, but starts no process. */
  prepare(): Promise<ComparedCluster>;
}

export const peers: Readonly<Record<string, Peer>> = {
  "apache-storm": {
    columns: stormColumns,
    version: `${apacheStormVersion} on ZooKeeper ${apacheZooKeeperVersion}`,
    suites: [
      {
        name: "all",
        topologyCases,
        otherCases: [...yardsticks, ...otherCases],
        roundSeconds: 45,
        notes: [
          "In \"our Trident on Apache Storm\" both columns run in Apache's worker. Our costs there leave out the components' processes.",
        ],
      },
    ],
    // On two 2.0 GHz cores, two workers took 70 s to compile Storm's hot code. After 30 s they had half their rate.
    warmUpMs: 90_000,
    measureMs: 4000,
    topologySeconds: 40,
    prepare: () => ApacheStorm.prepare(),
  },
  flink: {
    columns: flinkColumns,
    version: flinkVersion,
    suites: [
      {
        name: "pipeline",
        isLocal: true,
        topologyCases: [],
        otherCases: pipelineCases,
        notes: pipelineNotes,
        roundSeconds: 40,
      },
      {
        name: "words",
        topologyCases: flinkTopologyCases,
        otherCases: flinkOtherCases,
        notes: flinkNotes,
        roundSeconds: 12,
      },
      {
        name: "windows",
        isLocal: true,
        topologyCases: [],
        otherCases: windowCases,
        notes: windowNotes,
        roundSeconds: 16,
      },
    ],
    // With these durations, the word counts take about ten minutes, and each turn still spans three checkpoints.
    warmUpMs: 20_000,
    measureMs: 3000,
    topologySeconds: 40,
    prepare: () => Flink.prepare(),
  },
};
