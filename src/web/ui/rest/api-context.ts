/** The data sources of the REST API. */

import type { KafkaLag } from "../../../connectors/index.ts";
import type {
  ComponentNameCache,
  NimbusCalls,
  UiBoard,
  UiClusterEvent,
  UiCurves,
  UiMember,
  UiNode,
  UiPipeline,
  UiResults,
  UiSessions,
  UiTupleTree,
  UiZnode,
} from "../../../storm/client/index.ts";
import type { StormConf } from "../../../storm/conf/index.ts";
import type { UiHealthReport } from "../../../storm/health/index.ts";
import type { LogListing } from "../../logviewer/index.ts";
import type { LogLinks } from "./links.ts";

export interface ApiContext {
  readonly names: ComponentNameCache;
  readonly nimbus: NimbusCalls;
  readonly conf: StormConf;
  readonly links: LogLinks;
  /** The value of `scheduler.display.resource`. */
  readonly displaysResources: boolean;
  /** Queries the role of each ZooKeeper server. */
  fetchEnsemble(): Promise<readonly UiMember[]>;
  /** Returns the nodes that have a name. */
  listNodes(): Promise<readonly UiNode[]>;
  /** Returns ZooKeeper's sessions, or null if the servers do not expose them. */
  fetchSessions(): Promise<UiSessions["sessions"]>;
  /** Returns the latest events, oldest first. */
  listEvents(): readonly UiClusterEvent[];
  /** Returns null if there is no node at this path. */
  readZnode(path: string): Promise<UiZnode | null>;
  /** Calls a topology's function through a DRPC server. */
  callFunction(functionName: string, args: string): Promise<string>;
  /** Returns all logs that this daemon serves. */
  listLogs(): Promise<LogListing>;
  /** Returns the traced tuples of a topology, newest first. */
  readTupleTrees(topologyId: string, chosenRoot?: string): Promise<readonly UiTupleTree[]>;
  /** Takes an id or a name. Returns null if no such topology has run within the last hour. */
  findCurves(topology: string): UiCurves | null;
  /** Returns what a topology has published, stored and printed. Rejects with NotAliveException. */
  fetchResults(topologyId: string, rowsMax: number): Promise<UiResults>;
  /** An empty name selects the only topology. */
  fetchBoard(name: string): Promise<UiBoard>;
  /** Returns the lag of each Kafka source, by component id. Rejects with NotAliveException. */
  fetchLags(topologyId: string): Promise<ReadonlyMap<string, KafkaLag>>;
  /** Returns a topology's component names, lags and watermarks. Rejects with NotAliveException. */
  fetchPipeline(topologyId: string): Promise<UiPipeline>;
  fetchHealth(): Promise<UiHealthReport>;
  nowMs(): number;
}
