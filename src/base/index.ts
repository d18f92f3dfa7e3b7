/** This room holds what every other room needs. Nothing here knows Storm. */
export { AssertionFailure, assert, assertNever, must } from "./assert.ts";
export { ConnectionTable, TableConnection } from "./connection-table.ts";
export { createShutdown, type Shutdown } from "./ending.ts";
export { getErrorHeadline } from "./error-headline.ts";
export {
  type ErrorCodes,
  type ErrorData,
  type ErrorParts,
  type ExitCode,
  type Explanation,
  exitCodes,
  formatErrorLine,
  fromErrorData,
  getErrorMessage,
  isStormLabError,
  StormLabError,
  toErrorData,
} from "./errors.ts";
export { isRecord, readJson, readPythonJson, writeJson } from "./exact-json.ts";
export { copyFolder, createTemporaryFolder, listFiles } from "./folders.ts";
export { FrameDecoder } from "./frame-cutter.ts";
export type { LogLine, LogSink } from "./log.ts";
export { LongMap } from "./long-map.ts";
export type { MaybeAsync } from "./maybe-async.ts";
export { findNearest } from "./nearest.ts";
export { listFolderIfExists, readBytesIfExists, readTextIfExists } from "./optional-files.ts";
export { pause, waitForAbort, withTimeout } from "./pause.ts";
export { type Property, parseProperties } from "./properties.ts";
export { BoundedQueue } from "./queue.ts";
export { SeededRandom } from "./random.ts";
export { RotatingMap } from "./rotating-map.ts";
export { RunningClock } from "./running-clock.ts";
export {
  formatAddress,
  isLoopback,
  listenHost,
  loopbackAddress,
  normalizeAddress,
  urlEncode,
} from "./runtime/addresses.ts";
export { parseDatabaseAddress } from "./runtime/databases/address.ts";
export { findRefusedStatements } from "./runtime/databases/errors.ts";
export { computeGateState, type FaultPlan, type NetworkFault, parseFaultPlan } from "./runtime/faults/fault-plan.ts";
export { createFaultyLinks, createFaultyNet } from "./runtime/faults/faulty-network.ts";
export { Gates } from "./runtime/faults/gates.ts";
export { ForwardingSocket } from "./runtime/forwarding-socket.ts";
export { joinFiles, readEmbeddedFiles } from "./runtime/real/carried-files.ts";
export { asNodeVariable } from "./runtime/real/environment.ts";
export { realFileSystem } from "./runtime/real/file-system.ts";
export { createOutputSink } from "./runtime/real/log-sinks.ts";
export { parseSubnet } from "./runtime/real/network-of.ts";
export { createLineSplitter } from "./runtime/real/output-lines.ts";
export { getPackageFolder, getSelfCommand, isSingleFile } from "./runtime/real/own-program.ts";
export { createRealRuntime, type RealRuntimeOptions } from "./runtime/real/real-runtime.ts";
export { openRotatingFile, type RotatingFile } from "./runtime/real/rotating-file.ts";
export { startLoopWatchdog } from "./runtime/real/watchdogs.ts";
export { makeDurableDirectory, replaceFile } from "./runtime/replace-file.ts";
export {
  type Child,
  type Clock,
  type ConnectOptions,
  type Database,
  type FileHandle,
  type FileSystem,
  FsError,
  type Links,
  type Listener,
  type Log,
  type LogLevel,
  type Net,
  NetError,
  type ParentChannel,
  type Pipe,
  type PullLink,
  type PushLink,
  type Random,
  type ReplyLink,
  type RequestHandler,
  type RequestLink,
  type Runtime,
  type Signal,
  type Socket,
  type SocketHandlers,
  type SpawnOptions,
  type Statement,
  type Timer,
  type Timers,
} from "./runtime/runtime.ts";
export type { Program } from "./runtime/simulated/kernel.ts";
export type { SimulatedProcess } from "./runtime/simulated/process.ts";
export type { ProfileOptions } from "./runtime/simulated/profile.ts";
export { redisServer } from "./runtime/simulated/redis-database.ts";
export { SimulatedWorld } from "./runtime/simulated/world.ts";
export type { Thread, ThreadEnd, Threads } from "./runtime/threads.ts";
export { isSameSecret } from "./same-secret.ts";
export { findSecrets, hiddenText, isSecretName, redactSecrets } from "./secrets.ts";
export { quoteShellArg } from "./shell-word.ts";
export { diskFullPrefix, notEnoughSlots, toShortageError } from "./shortage.ts";
export {
  encodeTarEntry,
  readTar,
  type TarContent,
  type TarEntry,
  type TarFile,
  tarEnd,
  toTarContent,
  writeTar,
} from "./tar.ts";
export { escapeControls, escapeMarkup, sanitizeOutputLine, truncateText } from "./visible-text.ts";
