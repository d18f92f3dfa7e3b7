/**
 * The answers of the ui daemon, as its clients read them.
 * The types come from the shapes by which the daemon describes itself.
 */
import type {
  clusterSummaryShape,
  componentPageShape,
  curvesShape,
  ensembleShape,
  healthShape,
  logsShape,
  namesShape,
  nimbusSummaryShape,
  nodesShape,
  pipelineShape,
  resultsShape,
  ShapeType,
  sessionsShape,
  supervisorSummaryShape,
  topologiesShape,
  topologyMetricsShape,
  topologyPageShape,
  treesShape,
  visualizationShape,
  znodeShape,
} from "./ui-api/index.ts";

/** The answers by path under `/api/v1/`. */
export interface UiResponses {
  readonly "cluster/summary": UiClusterSummary;
  readonly "nimbus/summary": ShapeType<typeof nimbusSummaryShape>;
  readonly "supervisor/summary": ShapeType<typeof supervisorSummaryShape>;
  readonly "topology/summary": ShapeType<typeof topologiesShape>;
  readonly "storm-lab/ensemble": ShapeType<typeof ensembleShape>;
  readonly "storm-lab/nodes": ShapeType<typeof nodesShape>;
  readonly "storm-lab/health": ShapeType<typeof healthShape>;
  readonly "storm-lab/sessions": UiSessions;
  readonly "storm-lab/logs": ShapeType<typeof logsShape>;
  readonly "storm-lab/znode": ShapeType<typeof znodeShape>;
  readonly "storm-lab/happenings": { readonly happenings: readonly UiClusterEvent[] };
}

export type UiClusterSummary = ShapeType<typeof clusterSummaryShape>;
export type UiNimbus = UiResponses["nimbus/summary"]["nimbuses"][number];
export type UiSupervisor = UiResponses["supervisor/summary"]["supervisors"][number];
export type UiTopologySummary = UiResponses["topology/summary"]["topologies"][number];
export type UiNode = UiResponses["storm-lab/nodes"]["nodes"][number];
export type UiMember = UiResponses["storm-lab/ensemble"]["members"][number];
export type UiSessions = ShapeType<typeof sessionsShape>;
export type UiLog = UiResponses["storm-lab/logs"]["logs"][number];
export type UiZnode = NonNullable<UiResponses["storm-lab/znode"]["znode"]>;

export type UiTopology = ShapeType<typeof topologyPageShape>;
export type UiNames = ShapeType<typeof namesShape>;
export type UiPipeline = ShapeType<typeof pipelineShape>;
export type UiSpoutNumbers = UiTopology["spouts"][number];
export type UiBoltNumbers = UiTopology["bolts"][number];
export type UiTopologyMetrics = ShapeType<typeof topologyMetricsShape>;
/** The last hour of a topology. */
export type UiCurves = NonNullable<ShapeType<typeof curvesShape>["curves"]>;
/** What the tasks of a topology publish and print. */
export type UiResults = ShapeType<typeof resultsShape>;
export type UiResultTable = UiResults["tables"][number];
export type UiResultCurve = NonNullable<UiResultTable["curve"]>;
/** The graph by component. */
export type UiGraph = ShapeType<typeof visualizationShape>;

type ComponentPage = ShapeType<typeof componentPageShape>;
export type UiExecutor = ComponentPage["executorStats"][number];
type Window = Omit<UiExecutor, "id" | "host" | "port" | "completeLatency"> & {
  readonly window: string;
  readonly windowPretty: string;
  readonly completeLatency?: number;
};
/** The windows of spouts and bolts are read alike. */
export interface UiComponent extends Omit<ComponentPage, "spoutSummary" | "boltStats"> {
  readonly spoutSummary?: readonly Window[] | undefined;
  readonly boltStats?: readonly Window[] | undefined;
}

/**
 * A delivered tuple. Times are milliseconds since 1970, with fractions.
 * Null means that it has not happened yet, or was not reported.
 */
export type UiTreeTuple = UiTupleTree["tuples"][number];
export type UiTupleTree = ShapeType<typeof treesShape>["trees"][number];

export interface UiLogMatch {
  readonly byteOffset: number;
  readonly beforeString: string;
  readonly matchString: string;
  readonly afterString: string;
}

export interface UiAddress {
  readonly host: string;
  readonly port: number;
}

/**
 * One event on the cluster. The fields depend on `event` (docs/ui.md). `seq` starts at 1 each time the daemon starts.
 * `atMs` is when the daemon saw the event, in milliseconds since 1970.
 */
export type UiClusterEvent = {
  readonly seq: number;
  readonly atMs: number;
  readonly event: string;
  readonly id?: string;
  readonly name?: string;
  readonly host?: string;
  readonly port?: number;
  readonly slots?: number;
  readonly workers?: number;
  readonly executors?: number;
  readonly status?: string;
  readonly from?: string;
  readonly component?: string;
  /** The readable name of `component`, if it differs from that id. */
  readonly componentName?: string;
  readonly error?: string;
  readonly messageId?: string;
  readonly values?: string;
  readonly root?: string;
  readonly place?: UiAddress | null;
  readonly given?: readonly UiAddress[];
  readonly taken?: readonly UiAddress[];
};
