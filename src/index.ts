/**
 * The published package `storm-lab`, which users, lab starters and solutions import.
 *
 * @packageDocumentation
 */

export {
  FileSpout,
  type FileSpoutOptions,
  type FirstPollOffsetStrategy,
  type IsolationLevel,
  KafkaBolt,
  type KafkaBoltConfig,
  KafkaSpout,
  type KafkaSpoutConfig,
  type RedisDataType,
  RedisDataTypeDescription,
  RedisStoreBolt,
  type RedisStoreMapper,
  SqliteInsertBolt,
} from "./extensions/connectors/index.ts";
export { StormLabError } from "./platform/base/index.ts";
export {
  DRPCClient,
  type DRPCClientOptions,
  type DRPCServerAddress,
  type ExecuteOptions,
} from "./storm/client/index.ts";
export { BaseBatchBolt, type BatchOutputCollector, type IBatchBolt } from "./storm/coordination/index.ts";
export {
  DRPCSpout,
  KeyedFairBolt,
  type LinearBolt,
  type LinearDRPCInputDeclarer,
  LinearDRPCTopologyBuilder,
  LocalDRPC,
  type LocalDRPCOptions,
  ReturnResults,
} from "./storm/drpc/topology/index.ts";
export {
  type CompletedTopology,
  type CompleteTopologyOptions,
  completeTopology,
  type EmittedTuple,
  LocalCluster,
  type LocalClusterOptions,
  type LocalTopology,
  type MockedTuple,
  type TopologyReport,
} from "./storm/local/index.ts";
export { ShellBolt, ShellSpout } from "./storm/multilang/index.ts";
export {
  BaseStatefulBolt,
  BaseStatefulWindowedBolt,
  BaseWindowedBolt,
  Count,
  Duration,
  type IStatefulBolt,
  type IWindowedBolt,
  JoinBolt,
  type KeyValueState,
  type StateKey,
  type TimestampExtractor,
  type TupleWindow,
} from "./storm/stateful/index.ts";
export type {
  AlsoEmits,
  Anchors,
  BasicOutputCollector,
  BoltAckInfo,
  BoltComponent,
  BoltDeclarer,
  BoltExecuteInfo,
  BoltFailInfo,
  ComponentHandle,
  Conf,
  ConfLike,
  Counter,
  CustomStreamGrouping,
  EmitInfo,
  FieldList,
  IBasicBolt,
  IRichBolt,
  IRichSpout,
  LoadMapping,
  OutputCollector,
  OutputFieldsDeclarer,
  Published,
  PublishedState,
  Shape,
  Source,
  SpoutAckInfo,
  SpoutComponent,
  SpoutDeclarer,
  SpoutFailInfo,
  SpoutOutputCollector,
  StormTopology,
  StreamFields,
  StreamId,
  TaskHook,
  TopologyContext,
  TopologyDefinition,
  TopologyFunction,
  Tuple,
  WorkerTopologyContext,
} from "./storm/topology/index.ts";
export {
  BaseBasicBolt,
  BaseRichBolt,
  BaseRichSpout,
  Config,
  Constants,
  FailedException,
  Fields,
  ReportedFailedException,
  TopologyBuilder,
  Values,
} from "./storm/topology/index.ts";
export { StormSubmitter } from "./storm/user-code/index.ts";
export {
  type Cause,
  type CheckOptions,
  type CheckReport,
  type CheckTopologyOptions,
  type ComparedResult,
  checkTopology,
  type DrpcCall,
  type Finding,
  type Guarantee,
  type Outcome,
  type PropertyName,
  type PropertyResult,
  type Verdict,
} from "./teaching/topology-check/published.ts";
