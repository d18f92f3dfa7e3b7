/** General utilities for all other modules. Nothing here depends on Storm. */

export { AssertionFailure, assert, assertNever, must } from "./assert.ts";
export { backupFolders, isBackupFolder } from "./backup-folders.ts";
export { convertToUtf8 } from "./convert-to-utf8.ts";
export {
  apacheHomeError,
  apacheMavenError,
  bugError,
  clusterTargetError,
  commandValueError,
  componentUnknownError,
  confValueError,
  emitValuesError,
  fileDirectoryError,
  fileMissingError,
  hostExecutableError,
  hostFileError,
  incompatibleStateError,
  isBug,
  pathFileError,
  stepRecordError,
  toBugError,
  tupleTypeError,
  windowError,
  workerDiedError,
  wouldLoseStateError,
  wrongUsageError,
} from "./cross-module-errors.ts";
export { formatCsv } from "./csv.ts";
export {
  decodeDamagedText,
  decodeLines,
  decodeText,
  detectEncoding,
  findWideEncoding,
  isByteOrderMark,
} from "./decode-text.ts";
export { defineError, type ErrorFactory, type ErrorOccurrence } from "./define-error.ts";
export type { ErrorCode } from "./error-code.ts";
export {
  describeReportedError,
  findSubprocessError,
  formatSubprocessEnd,
  getErrorHeadline,
  isSubprocessEnd,
  translateHeadline,
} from "./error-headline.ts";
export { type ErrorJson, findErrorJson } from "./error-json.ts";
export { ErrorLineFinder } from "./error-line-finder.ts";
export { findErrorLocation, isStackFrame, prefixLocation } from "./error-location.ts";
export { padLatinStart, pluralize, verbatim } from "./error-texts.ts";
export {
  type ErrorData,
  type ErrorParts,
  type ExitCode,
  exitCodes,
  formatErrorLine,
  fromErrorData,
  getErrorMessage,
  isStormLabError,
  markRetried,
  type ReportableError,
  StormLabError,
  toErrorData,
  translateErrorMessage,
} from "./errors.ts";
export { escapeControls, escapeMarkup, escapeOutputLine, sanitizeOutputLine, truncateText } from "./escape-text.ts";
export {
  isRecord,
  parseJsonObject,
  readJson,
  readPythonJson,
  rewriteJson,
  writeJson,
  writePythonJson,
} from "./exact-json.ts";
export { failedInputHint, getFailedInput, setFailedInput } from "./failed-input.ts";
export { FrameDecoder } from "./frame-decoder.ts";
export { type Hint, rewriteCommands, suggest, suggestCommand, toHint } from "./hint.ts";
export { type OptionKeys, requireKnownOptions } from "./known-options.ts";
export { type EncodedText, findLastLineEnd, findLineEnd, isWideEncoding } from "./line-ends.ts";
export { splitInputLines, splitLines } from "./lines.ts";
export { compareText, findMax, findMin, pushAll } from "./lists.ts";
export { formatLocalTime } from "./local-time.ts";
export { LongMap } from "./long-map.ts";
export { asyncCodeError, isPromise, type MaybeAsync, markHandled, requireSync } from "./maybe-async.ts";
export { findNearest } from "./nearest.ts";
export { formatOfferLine, type Offer, parseOfferLine } from "./offer-line.ts";
export { formatPayload, type Payload, readPayload, toBytes } from "./payload.ts";
export { addClock, clockAfterMs, formatPhaseLine, parsePhaseLine, reportPhasesVariable } from "./phase-lines.ts";
export { type Property, parseProperties } from "./properties.ts";
export { BoundedQueue } from "./queue.ts";
export { retryProbe } from "./retry-probe.ts";
export { RotatingMap } from "./rotating-map.ts";
export { isSameSecret } from "./same-secret.ts";
export { findSecrets, hiddenText, isPasswordName, isSecretName, redactSecrets } from "./secrets.ts";
export { SerialQueue } from "./serial-queue.ts";
export { suggestService } from "./services.ts";
export { settleAll } from "./settle.ts";
export {
  buildShellArgv,
  formatAliasCommand,
  formatBatchFile,
  formatCdCommand,
  formatCopyCommand,
  formatKillCommand,
  formatMoveCommand,
  formatPermissionsCommand,
  formatProgramWords,
  formatRemoveCommand,
  formatSetCommand,
  formatTypedCommand,
  formatUnsetCommand,
  formatWriteCommand,
  isWindows,
  joinCommands,
  listPortsCommand,
  pythonProgram,
  quoteShellArg,
  quoteTypedArg,
  scriptExtension,
  shellKind,
  textPrograms,
} from "./shell.ts";
export { readTaggedJson } from "./tagged-json.ts";
