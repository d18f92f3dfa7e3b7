/** The code that tests share. Nearly every test process loads it, so it loads only two small files of src/. */
export { accountsSkipped, asAccount } from "./accounts.ts";
export { assertEvery } from "./assert-every.ts";
export { assertFails, type CommandStarter, type ReportedError, runJson } from "./json-output.ts";
export { testLanguage } from "./language.ts";
export { findLeaks } from "./leaked-resources.ts";
export { findListeningSockets, type ListeningSocket, readTextOrEmpty } from "./listening-sockets.ts";
export { createNetworkNamespace, type NetworkNamespace } from "./network-namespace.ts";
export { findFreeBlock, findFreePort, findFreePorts, reserveBlock } from "./ports.ts";
export {
  type Ended,
  getStormLabCommand,
  type ProcessOptions,
  RunningProcess,
  repositoryRoot,
  startProcess,
  startStormLab,
  waitForOutput,
} from "./process.ts";
export { generateSeeds, isSoak, type SeedChoice } from "./seeds.ts";
export { linuxOnly, onlyWithProgram, posixOnly } from "./systems.ts";
export { createTemporaryDirectory, type TemporaryDirectory } from "./temporary.ts";
export { inOrder, pattern, textPattern } from "./text-pattern.ts";
export { holdTimes, timeoutFactor, timeouts } from "./timeouts.ts";
export { type Counted, eventually, mustCall, withDeadline } from "./waiting.ts";
export { assertMessage } from "./wording.ts";
