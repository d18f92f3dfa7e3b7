/** The code that tests share. It imports nothing of src/, because nearly every test process loads it. */
export { assertEvery } from "./assert-every.ts";
export { leaksAmong } from "./leaked-resources.ts";
export { type ListeningSocket, listeningSockets } from "./listening-sockets.ts";
export { freeBlock, freePort, freePorts, keepBlockOf } from "./ports.ts";
export {
  type Ended,
  outputOf,
  type ProcessOptions,
  RunningProcess,
  repositoryRoot,
  startProcess,
  startStormLab,
  stormLabWords,
} from "./process.ts";
export { type SeedChoice, seeds } from "./seeds.ts";
export { type TemporaryDirectory, temporaryDirectory } from "./temporary.ts";
export { timeoutFactor, timeouts } from "./timeouts.ts";
export { type Counted, deadline, eventually, mustCall } from "./waiting.ts";
