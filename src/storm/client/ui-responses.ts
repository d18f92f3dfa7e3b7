/** The types of the ui daemon's responses, derived from its schemas. */
import type {
  boardLayoutShape,
  boardShape,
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

/** The response type of each path under `/api/v1/`. */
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
  readonly "storm-lab/events": { readonly events: readonly UiClusterEvent[] };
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

/**
 * A topology as Storm's REST API describes it: its status, workers, spouts and bolts. storm-lab adds `isJava`, and
 * `schedulerDetail`, a structured and localized form of `schedulerInfo`.
 */
export type UiTopology = ShapeType<typeof topologyPageShape>;
export type UiNames = ShapeType<typeof namesShape>;
export type UiPipeline = ShapeType<typeof pipelineShape>;
export type UiSpoutNumbers = UiTopology["spouts"][number];
export type UiBoltNumbers = UiTopology["bolts"][number];
export type UiTopologyMetrics = ShapeType<typeof topologyMetricsShape>;
/** A topology's metrics over the last hour. */
export type UiCurves = NonNullable<ShapeType<typeof curvesShape>["curves"]>;
/** The published values and the printed output of a topology's tasks. */
export type UiBoard = ShapeType<typeof boardShape>;
export type UiBoardPanel = NonNullable<UiBoard["board"]>["panels"][number];
export type BoardLayout = ShapeType<typeof boardLayoutShape>;
export type BoardPanelLayout = NonNullable<BoardLayout["panels"]>[number];
export type UiResults = ShapeType<typeof resultsShape>;
export type UiResultTable = UiResults["tables"][number];
export type UiResultCurve = NonNullable<UiResultTable["curve"]>;
/** A topology's graph, keyed by component. */
export type UiGraph = ShapeType<typeof visualizationShape>;

type ComponentPage = ShapeType<typeof componentPageShape>;
export type UiExecutor = ComponentPage["executorStats"][number];
type Window = Omit<UiExecutor, "id" | "host" | "port" | "completeLatency"> & {
  readonly window: string;
  readonly windowPretty: string;
  readonly completeLatency?: number;
};
/** A component's page, with a common type for the statistics windows of spouts and bolts. */
export interface UiComponent extends Omit<ComponentPage, "spoutSummary" | "boltStats"> {
  readonly spoutSummary?: readonly Window[] | undefined;
  readonly boltStats?: readonly Window[] | undefined;
}

/** A delivered tuple. Times are fractional epoch milliseconds, and are null for steps that have not been reported. */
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
  /** Set if the daemon couldn't read the cluster from this time until `atMs`. The event happened in between. */
  readonly sinceMs?: number;
  /** Set on an error whose worker has not come online yet. */
  readonly isAtStart?: boolean;
  /** For `error`: its Chinese form, if it is one of storm-lab's own. */
  readonly errorZh?: string;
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
  readonly slot?: UiAddress | null;
  readonly addedSlots?: readonly UiAddress[];
  readonly removedSlots?: readonly UiAddress[];
};
