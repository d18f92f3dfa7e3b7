/** Emits the lines of files in batches. A replayed batch has the same lines, so each line counts once. */

import {
  checkFileOptions,
  decodeBlock,
  FileOffsets,
  type FileSpoutOptions,
  followRules,
  reopenFile,
  requireFilesHost,
} from "../../connectors/index.ts";
import { resolve } from "../../platform/base/paths.ts";
import { type Clock, type FileHandle, readBytes } from "../../runtime/index.ts";
import {
  type Conf,
  type FieldList,
  ReportedFailedException,
  resolveStatePath,
  type SystemContext,
  stateKeys,
  type TopologyContext,
  toSystemContext,
} from "../../storm/topology/index.ts";
import type { TridentCollector } from "../operations.ts";
import { FileBatches, type FileRange, keepFileRanges, toEndOffset } from "./file-batches.ts";
import type { BatchCoordinator, Emitter, ITridentSpout } from "./spout.ts";

/** A batch blocks its thread for about this long at a time, which is far below a worker's heartbeat timeout. */
const blockingMs = 100;
const linesPerClockRead = 64;

/**
 * Emits `line` and `file` (the path) for each line of the files that match a pattern, like FileSpout. The files are
 * divided among the tasks, so each task must see all of them. `storm-lab local` ends when every file is read. A batch
 * is read again when it fails or its worker dies. So its files must exist until it is committed; they may be rotated.
 *
 * @example
 * new TridentTopology().newStream("lines", new FileBatchSpout("/var/log/nginx/access.log*"));
 */
export class FileBatchSpout implements ITridentSpout<readonly FileRange[]> {
  readonly componentKind = "trident-spout";
  readonly guarantee = "transactional";
  private readonly pattern: string;
  private readonly options: FileSpoutOptions;

  /** A relative path is resolved against the folder where the topology is started or submitted. */
  constructor(pattern: string, options: FileSpoutOptions = {}) {
    checkFileOptions("FileBatchSpout", options);
    this.options = options;
    this.pattern = resolve(pattern);
  }

  /** Returns the field names of the spout's tuples. */
  getOutputFields(): FieldList {
    return ["line", "file"];
  }

  /** Returns the conf key that tells `submit` which files the spout reads. */
  getComponentConfiguration(): Conf {
    return { [stateKeys.files]: [this.pattern] };
  }

  getCoordinator(streamId: string, _conf: Conf, context: TopologyContext): BatchCoordinator<readonly FileRange[]> {
    const system = toSystemContext(context);
    return new FileBatches(
      system,
      this.pattern,
      new FileOffsets(system.transactional, resolveStatePath(context, `${streamId}/files`), system.host),
      this.options,
    );
  }

  getEmitter(_streamId: string, _conf: Conf, context: TopologyContext): Emitter<readonly FileRange[]> {
    const { thisTaskIndex, thisComponentId } = context;
    const tasks = context.getComponentTasks(thisComponentId).length;
    return {
      emitBatch: async (_transaction, ranges, collector) => {
        for (const [index, range] of keepFileRanges(ranges).entries())
          if (index % tasks === thisTaskIndex)
            await emitRange(toSystemContext(context), range, this.options, collector);
      },
    };
  }
}

async function emitRange(
  context: SystemContext,
  range: FileRange,
  options: FileSpoutOptions,
  collector: TridentCollector,
): Promise<void> {
  const { path, from, to, endsAtCr } = range;
  const encoding = range.encoding ?? options.encoding ?? "utf-8";
  const read = async (file: FileHandle) =>
    decodeBlock({ from, bytes: await readBytes(file, from, to - from), encoding, endsAtCr });
  const offset = toEndOffset(range);
  // A copy on another host is refused, even if it has the lines.
  await requireFilesHost(context, [offset]);
  const lines = await reopenFile(context.runtime.fs, offset, read, followRules);
  if (lines === null)
    throw new ReportedFailedException(
      `${path} no longer exists, and its lines from byte ${from} to ${to} have not been counted`,
    );
  // A replay has the same lines. If they kept the worker from sending heartbeats, it would be killed at each attempt.
  const { clock, timers } = context.runtime;
  for (let next = 0; next < lines.length;) {
    if (next > 0) await new Promise<void>((resume) => timers.soon(resume));
    next = emitForAWhile(clock, lines, next, path, collector);
  }
}

/** Emits the lines from the index `from` on, for at most about `blockingMs`. Returns the index of the next line. */
function emitForAWhile(
  clock: Clock,
  lines: ReturnType<typeof decodeBlock>,
  from: number,
  path: string,
  collector: TridentCollector,
): number {
  const untilMs = clock.monotonicMs() + blockingMs;
  let next = from;
  while (next < lines.length) {
    collector.emit([lines[next++]?.text, path]);
    if (next % linesPerClockRead === 0 && clock.monotonicMs() > untilMs) break;
  }
  return next;
}
