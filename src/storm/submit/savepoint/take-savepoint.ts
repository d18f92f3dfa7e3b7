/**
 * Takes a savepoint of a running topology, on either engine.
 * `src/storm/savepoint/protocol.ts` describes the exchange with its tasks.
 */

import { getErrorMessage, verbatim } from "../../../platform/base/index.ts";
import { dirname } from "../../../platform/base/paths.ts";
import { isJavaTopology } from "../../../platform/wire/thrift/index.ts";
import { FsError, stretchTimeout } from "../../../runtime/index.ts";
import { downloadBlob } from "../../client/index.ts";
import { hasDebugger } from "../../conf/index.ts";
import {
  canSave,
  describeRunning,
  discardLeftoverBlobs,
  listComponents,
  type Reports,
  Request,
  type Running,
  requireStill,
  type SavepointContext,
  waitForRest,
  waitForSections,
} from "../../drain/index.ts";
import { type Section, type StoredSection, toBlobPrefix, writeSavepointFile } from "../../savepoint/index.ts";
import type { Conf } from "../../topology/index.ts";
import { killWithoutWait } from "../replace.ts";
import { nothingToSaveError, unwritableFileError } from "./errors.ts";

/** The renewal interval of the request while the file is being written. */
const renewalMs = 1000;
/** The default timeout for coming to rest is this value plus two message timeouts. */
const timeoutMsMin = 30_000;

export interface SavepointOptions {
  /** The topology's name. */
  readonly name: string;
  /** The file to write. It must not exist. */
  readonly path: string;
  /** How long the topology may take to come to rest, in seconds. Default: two message timeouts plus 30. */
  readonly timeoutSecs?: number | undefined;
  /**
   * If true, the topology is killed while at rest, so that it processes nothing after the savepoint. Default: false.
   */
  readonly kill?: boolean;
}

export interface TakenSavepoint {
  readonly sections: readonly Section[];
  readonly bytes: number;
  /** The components that have a custom state class, which the savepoint does not include. */
  readonly foreignComponents: readonly string[];
}

/**
 * Pauses the spouts, waits until the topology is at rest, and writes its states and its sources' positions as one file.
 * The topology resumes afterwards, even after an error. Throws SL-SAVEPOINT-… errors, and those of nimbus and
 * ZooKeeper.
 *
 * @example
 * await takeSavepoint(context, { name: "word-count", path: "/backup/monday.savepoint" });
 */
export async function takeSavepoint(context: SavepointContext, options: SavepointOptions): Promise<TakenSavepoint> {
  await requireNewFile(context, options.path);
  const running = await fetchRunning(context, options);
  const request = new Request(context, running);
  try {
    await request.begin();
    await discardLeftoverBlobs(context.client, toBlobPrefix(running.name, "save"));
    const atRest = await waitForRest(context, request, running);
    const reports = await waitForSections(context, request, running, atRest);
    const stored = [...reports].sort(([a], [b]) => a - b).flatMap(([, { sections = [] }]) => sections);
    const sections = stored.map(({ blobKey: _, ...section }) => section);
    const bytes = await download(context, request, { ...options, sections, stored });
    if (options.kill === true) await killAtRest(context, request, running, atRest, options);
    const foreign = [...reports].filter(([, report]) => report.hasForeignState === true);
    return {
      sections,
      bytes,
      foreignComponents: listComponents(
        running,
        foreign.map(([task]) => task),
      ),
    };
  } finally {
    // Resume the topology first, because the remaining cleanup needs nimbus, which may be unreachable.
    await request.release();
    await discardLeftoverBlobs(context.client, toBlobPrefix(running.name, "save", request.id));
  }
}

async function requireNewFile({ runtime: { fs } }: SavepointContext, path: string): Promise<void> {
  if ((await fs.stat(path)) !== null)
    throw unwritableFileError(path, { en: "the file already exists", zh: "文件已存在" });
  await fs.checkWritable(dirname(path)).catch((error: unknown) => {
    throw unwritableFileError(path, verbatim(getErrorMessage(error)));
  });
}

async function fetchRunning(
  { client: { calls }, runtime }: SavepointContext,
  { name, timeoutSecs }: Pick<SavepointOptions, "name" | "timeoutSecs">,
): Promise<Running> {
  const info = await calls.getTopologyInfoByName({ name });
  const topology = await calls.getUserTopology({ id: info.id });
  if (!canSave(topology)) throw nothingToSaveError(name, isJavaTopology(topology));
  const conf = JSON.parse(await calls.getTopologyConf({ id: info.id })) as Conf;
  // Ignore the debugger's very long message timeout.
  const messageSecs = hasDebugger(conf) ? undefined : conf["topology.message.timeout.secs"];
  const defaultSecs = stretchTimeout(runtime.timers, timeoutMsMin) / 1000 + 2 * Number(messageSecs ?? 30);
  return describeRunning(info, topology, timeoutSecs ?? defaultSecs);
}

/** Writes the file, and returns its size. */
async function download(
  { runtime, client, onProgress }: SavepointContext,
  request: Request,
  {
    name,
    path,
    sections,
    stored,
  }: SavepointOptions & { sections: readonly Section[]; stored: readonly StoredSection[] },
): Promise<number> {
  const totalBytes = sections.reduce((sum, section) => sum + section.bytes, 0);
  let bytes = 0;
  let renewedAtMs = runtime.clock.monotonicMs();
  async function* readSection(index: number): AsyncGenerator<Uint8Array> {
    const section = stored[index] as StoredSection;
    if (section.bytes === 0) return;
    for await (const chunk of (await downloadBlob(client, section.blobKey)).chunks) {
      yield chunk;
      bytes += chunk.length;
      onProgress({ step: "downloading", bytes, totalBytes });
      if (runtime.clock.monotonicMs() - renewedAtMs < renewalMs) continue;
      await request.renew("writing");
      renewedAtMs = runtime.clock.monotonicMs();
    }
  }
  const header = { topologyName: name, createdAtMs: Math.floor(runtime.clock.nowMs()), sections };
  return writeSavepointFile(runtime.fs, path, header, readSection).catch((error: unknown) => {
    throw error instanceof FsError ? unwritableFileError(path, verbatim(error.message)) : error;
  });
}

/** Kills the topology. If it has resumed since the savepoint, leaves it running and deletes the file instead. */
async function killAtRest(
  context: SavepointContext,
  request: Request,
  running: Running,
  atRest: Reports,
  { path }: SavepointOptions,
): Promise<void> {
  try {
    requireStill(running, await request.poll("writing"), atRest);
  } catch (error) {
    await context.runtime.fs.remove(path);
    throw error;
  }
  await killWithoutWait(context.client, running.name);
  await request.renew("stopped");
}
