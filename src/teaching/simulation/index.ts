/** Simulates whole clusters with injected faults, and checks their invariants. */
export { parseActions } from "./actions.ts";
export { getTiming, slotPorts } from "./cluster-conf.ts";
export { type FaultKind, faultKinds, type SimulationEvent, type SimulationReport } from "./events.ts";
export { Playground } from "./playground/playground.ts";
export { formatSavedRun, replay } from "./saved-run.ts";
export { simulate } from "./simulate.ts";
export { SimulatedCluster } from "./simulated-cluster.ts";
export { SimulatedZooKeeper } from "./simulated-zookeeper.ts";
export { type AckEvent, type AckView, findXorIds, type Message } from "./stepping/ack-events.ts";
export { type Choice, formatChoice, type Verb } from "./stepping/choice.ts";
export type { ElectionView } from "./stepping/election.ts";
export type { ElectionEvent } from "./stepping/election-events.ts";
export { filterByVerb, interpretKey } from "./stepping/pages/step-keys.ts";
export { renderKeys, renderState, renderTargetPrompt, stepLines } from "./stepping/pages/step-page.ts";
export { type SteppingTranslator, steppingMessages } from "./stepping/pages/stepping-messages.ts";
export { readRecord, recordText, type SceneName, sceneNames, Walk, type WalkRecord } from "./stepping/walk.ts";
export { Student } from "./student.ts";
export { describeCheck, describeVerdict, formatEventLine } from "./timeline-messages.ts";
