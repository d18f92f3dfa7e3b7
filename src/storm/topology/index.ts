/**
 * Everything that a user needs to write a topology: fields, tuples, streams, groupings, spouts, bolts,
 * the builder and conf.
 */
export { BoltDeclarer, type ComponentHandle, type Source, SpoutDeclarer, TopologyBuilder } from "./builder.ts";
export type { Anchors, BasicOutputCollector, OutputCollector, SpoutOutputCollector } from "./collectors.ts";
export { copyComponent } from "./component-copy.ts";
export {
  ComponentNames,
  componentLabelKey,
  drpcFunctionKey,
  drpcJoinLabel,
  nameComponentSpecs,
  readComponentLabel,
} from "./component-names.ts";
export type { TopologyFrame } from "./components.ts";
export {
  type AnyComponent,
  BaseBasicBolt,
  BaseRichBolt,
  BaseRichSpout,
  type BoltComponent,
  FailedException,
  type HostedBolt,
  type IBasicBolt,
  type IRichBolt,
  type IRichSpout,
  isFailedException,
  ReportedFailedException,
  type SpoutComponent,
} from "./components.ts";
export {
  type Conf,
  Config,
  type ConfLike,
  type ConfRule,
  isComponentKey,
  isWindowed,
  mergeConf,
  readMessageTimeoutMs,
  receivesTicks,
  toConf,
  topologyDefaults,
  topologyRules,
  validateConf,
} from "./config.ts";
export {
  acceptLossHint,
  type Consent,
  describeMemoryLoss,
  joinClauses,
  type LossQuestion,
  requireConsent,
} from "./consent.ts";
export type {
  Counter,
  Published,
  PublishedState,
  TaskHook,
  TopologyContext,
  WorkerTopologyContext,
} from "./context.ts";
export type { CustomStreamGrouping, LoadMapping } from "./custom-grouping.ts";
export { findCycles, findReachable } from "./cycles.ts";
export {
  automaticHostKey,
  dataOnOtherHostError,
  isSameMachine,
  readDataHost,
  requireDataHost,
  requireStateHost,
  topologyHostKey,
} from "./data-host.ts";
export type { DataProbe, ProbedDatabase, ProbeRequest, ProbeResponse } from "./data-probe.ts";
export { addDeclaration, type Declaration, findOrigin, locateDeclaration, recordDeclarations } from "./declarations.ts";
export type { ComponentKind, ComponentSpec, InputSpec, TopologyDescription } from "./description.ts";
export { emitIntervalKey, isEmitIntervalSet, markEmitInterval, omitDefaultEmitInterval } from "./emit-interval.ts";
export {
  eventTimeKey,
  hasEventTime,
  noRun,
  type Origin,
  type PartitionStatus,
  type Partitions,
  readWatermarkIntervalMs,
  type SourceFlow,
  type SourceReport,
  type WindowFlow,
  type WindowListener,
  watermarkIntervalKey,
} from "./event-time-flow.ts";
export { type FieldList, Fields, toFieldNames, Values } from "./fields.ts";
export type { GroupingSpec, StreamId } from "./groupings.ts";
export { groupingProperties, isKeyedGrouping, listGroupingFields } from "./groupings.ts";
export type { BoltAckInfo, BoltExecuteInfo, BoltFailInfo, EmitInfo, SpoutAckInfo, SpoutFailInfo } from "./hooks.ts";
export { isDataName, listDataFolders, requireValidPattern } from "./input-folders.ts";
export { formatGroupings, listUpstreamIds } from "./inputs.ts";
export { chooseFieldsTask, hashString, javaHashCode } from "./java-hash.ts";
export {
  createKafkaSourceConf,
  type KafkaSource,
  kafkaGroupKey,
  kafkaSourcesKey,
  kafkaTopicsKey,
  listKafkaSources,
} from "./kafka-sources.ts";
export { decodeKey, encodeKey, fromMapKey, type MapKey, toMapKey } from "./keys.ts";
export { isLastingError, keepIfLasting, lastingProblemCode, withLastingLosses } from "./lasting-errors.ts";
export { countBatchLoss, LossCounter } from "./loss-counter.ts";
export { type Loss, type LossCount, type LossStore, lossKinds, MemoryLossStore } from "./loss-store.ts";
export { describeLoss, lateTuplesError, lossCodes } from "./loss-texts.ts";
export { ackWaitMs, formatAckWarning, locateMissingAcks, type MissingAcks, missingAcksError } from "./missing-acks.ts";
export { NamedValues } from "./named-values.ts";
export type {
  RestoredContent,
  SavedContent,
  SavedEntries,
  SavedEntry,
  SavepointPart,
  TaskSavepoints,
} from "./savepoint-parts.ts";
export { savepointKeys } from "./savepoint-parts.ts";
export { getSqliteFilePath, listSqliteFiles, type SqliteFile } from "./sqlite-files.ts";
export {
  adviseStall,
  describeStall,
  describeStallPlace,
  getStallSecs,
  parseStall,
  type Stall,
  stallRepeatSecs,
  stuckTuplesError,
} from "./stalls.ts";
export {
  forgetfulMark,
  type Generation,
  type GenerationRecord,
  getComponentsPath,
  getFileOffsetsPath,
  getGenerationsPath,
  getGroupPositionsPath,
  getKafkaPositionsPath,
  getStateGeneration,
  getStateIdentitiesPath,
  getStateKind,
  getWindowsPath,
  isInMemory,
  javaWindowsPrefix,
  parseGenerationRecord,
  replacesState,
  resolveStatePath,
  sinkAddressKey,
  stateKeys,
  storesProgress,
} from "./state-generation.ts";
export type { PublishedEntries, RegisteredState } from "./state-reports.ts";
export {
  type AlsoEmits,
  Constants,
  type DeclaredStream,
  defaultStreamId,
  isTick,
  type OutputFieldsDeclarer,
  StreamCollector,
  type StreamFields,
  type StreamSpec,
} from "./streams.ts";
export {
  findUserGrouping,
  isProgram,
  listSubprocessStreams,
  restoreGroupings,
  subprocessKeys,
  toSubprocessDescription,
} from "./subprocess-streams.ts";
export {
  type AckGroup,
  hasDurableLosses,
  isLocalRun,
  type ReplayedTuple,
  type SystemContext,
  type TaskTrees,
  type TupleHolder,
  toSystemContext,
} from "./system-context.ts";
export {
  type AckEvidence,
  type Cell,
  type CodeEvidence,
  type CodeMark,
  type EndlessCall,
  type InputEvidence,
  parseEvidence,
  type Site,
  type StreamEvidence,
  type TableEvidence,
  type TaskEvidence,
  type ValueChange,
  type WindowEvidence,
} from "./task-evidence.ts";
export { countTasks, partitionFixed } from "./tasks.ts";
export { findTimestampJump, type JavaWindowTime } from "./timestamp-jump.ts";
export {
  type ReportedComponent,
  type StormTopology,
  type TopologyDefinition,
  type TopologyFunction,
  withRebuildPerTask,
  withWarnings,
} from "./topology.ts";
export { chunkStreamPrefix, isBatchCoordinatorId, isSystemId, parseTopologyName } from "./topology-id.ts";
export { MemoryTransactionalState, type TransactionalState } from "./transactional-state.ts";
export { type TridentOutline, tridentOutlineKey } from "./trident-outline.ts";
export {
  hidePassword,
  hideStatePasswords,
  listStreamPositionPaths,
  listTridentStates,
  type StateForm,
  type TridentStateSpec,
} from "./trident-states.ts";
export type { Shape, Tuple } from "./tuple.ts";
export type { TupleStep } from "./tuple-step.ts";
export { parallelismMax, validateTopologyName } from "./validate.ts";
export { fieldUnknownError } from "./validation-errors.ts";
export {
  attributeLateTuples,
  listWindowEnds,
  mergeWatermarks,
  type TaskProgress,
  type WatermarkStatus,
} from "./watermark-status.ts";
export { ZnodeStore } from "./znode-store.ts";
export { retryDuringOutage } from "./zookeeper-outage.ts";
