/**
 * Keeps the code of topologies on this node, in `supervisor/stormdist/<topology id>/` as Storm does. Each download is
 * atomic: a temporary folder is renamed once it is complete.
 */

import { defineError, exitCodes, getErrorMessage, must } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { gzipThrift, listDependencyKeys, StormTopology } from "../../platform/wire/thrift/index.ts";
import { makeDurableDirectory, type Runtime, readTextIfExists, replaceFile } from "../../runtime/index.ts";
import { downloadBlob, type NimbusClient } from "../client/index.ts";
import {
  BlobChecksum,
  createUuid,
  getTopologyBlobKey,
  NodePaths,
  parseStormDistName,
  stormDistFiles,
} from "../cluster-state/index.ts";
import { listMappedBlobs, type MappedBlob } from "../conf/index.ts";
import { dependenciesFolder } from "../java/worker/index.ts";
import { type FileTools, localizeBlob } from "./topology-blobs.ts";
import { readTopologyConf } from "./topology-conf.ts";

/** Unpacks `resources/` of an archive into a new folder. */
export type Unpack = (runtime: Runtime, archive: Uint8Array, directory: string) => Promise<void>;

/** The files that a rebalance may change. */
const changing = [stormDistFiles.code, stormDistFiles.conf];
/** Stores a topology's generation, so that the supervisor's next process knows which workers are out of date. */
const generationFile = ".storm-lab-generation";
/** Nimbus limits the size of a topology's archive to less than this. */
const blobBytesMax = 1024 * 1024 * 1024;

export class CodeStore {
  readonly #runtime: Runtime;
  readonly #paths: NodePaths;
  readonly #tmp: string;
  readonly #nimbus: NimbusClient;
  readonly #unpack: Unpack;
  readonly #tools: FileTools | undefined;
  readonly #present = new Set<string>();
  readonly #downloads = new Map<string, Promise<void>>();
  /** How many times each topology's conf or code has changed on this node. A missing entry means 0. */
  readonly #generations = new Map<string, number>();

  /** `localDir`: storm.local.dir. Only topologies with blobs need `tools`. */
  constructor(runtime: Runtime, localDir: string, nimbus: NimbusClient, unpack: Unpack, tools?: FileTools) {
    this.#runtime = runtime;
    this.#paths = new NodePaths(localDir, "");
    this.#tmp = `${localDir}/supervisor/tmp`;
    this.#nimbus = nimbus;
    this.#unpack = unpack;
    this.#tools = tools;
  }

  /** Finds the topologies on disk, and deletes the leftovers of interrupted downloads. */
  async open(): Promise<void> {
    const { fs } = this.#runtime;
    await fs.remove(this.#tmp);
    await fs.makeDirectory(this.#tmp);
    const root = this.#paths.stormDists;
    await fs.makeDirectory(root);
    for (const id of (await fs.list(root)).map(parseStormDistName)) {
      this.#present.add(id);
      this.#generations.set(id, Number(await readTextIfExists(fs, `${this.getDirectory(id)}/${generationFile}`)));
    }
  }

  getDirectory(topologyId: string): string {
    return this.#paths.stormDist(topologyId);
  }

  getState(topologyId: string): "absent" | "downloading" | "present" {
    if (this.#present.has(topologyId)) return "present";
    return this.#downloads.has(topologyId) ? "downloading" : "absent";
  }

  /** A number that changes whenever the topology's code or conf changes on this node. */
  getGeneration(topologyId: string): number {
    return this.#generations.get(topologyId) ?? 0;
  }

  /**
   * Downloads the files that changed on nimbus, and returns true if workers must restart. On failure, rejects and
   * keeps the old version of the remaining files.
   */
  async refresh(topologyId: string): Promise<boolean> {
    const { fs, log, random } = this.#runtime;
    if (!this.#present.has(topologyId)) return false;
    let hasChanged = false;
    // Count a change even if a later step fails or the process crashes: the next refresh finds that file up to date.
    const announceChange = async (): Promise<void> => {
      await makeDurableDirectory(fs, this.#paths.stormDists);
      const next = `${this.getGeneration(topologyId) + 1}\n`;
      await replaceFile(fs, `${this.getDirectory(topologyId)}/${generationFile}`, Buffer.from(next));
      hasChanged = true;
    };
    using atEnd = new DisposableStack();
    atEnd.defer(() => {
      if (hasChanged) this.#generations.set(topologyId, this.getGeneration(topologyId) + 1);
    });
    for (const name of changing) {
      const key = getTopologyBlobKey(topologyId, name);
      const path = `${this.getDirectory(topologyId)}/${name}`;
      const { version } = await this.#nimbus.calls.getBlobMeta({ key });
      if (new BlobChecksum().update(await fs.readFile(path)).value === version) continue;
      const aside = `${this.#tmp}/${createUuid(random)}`;
      await this.download(key, aside);
      await announceChange();
      await fs.rename(aside, path);
      await fs.syncDirectory(this.getDirectory(topologyId));
      log.info(`Updated the blob ${key}`);
    }
    for (const blob of await this.#readBlobMap(this.getDirectory(topologyId))) {
      try {
        await this.#localize(blob, this.getDirectory(topologyId), blob.workerRestart ? announceChange : undefined);
      } catch (error) {
        log.warn(`Could not update the blob ${blob.key}: ${getErrorMessage(error)}`);
      }
    }
    return hasChanged;
  }

  /**
   * Resolves when the code is on this node. Several callers share one download. Rejects when the download fails, and
   * leaves nothing behind.
   */
  fetch(topologyId: string): Promise<void> {
    const known = this.#downloads.get(topologyId);
    if (known !== undefined) return known;
    const downloads = this.#fetch(topologyId).finally(() => this.#downloads.delete(topologyId));
    this.#downloads.set(topologyId, downloads);
    return downloads;
  }

  async #fetch(topologyId: string): Promise<void> {
    const { fs, log } = this.#runtime;
    const directory = `${this.#tmp}/${createUuid(this.#runtime.random)}`;
    try {
      log.info(`Downloading code for storm id ${topologyId}`);
      await fs.makeDirectory(directory);
      const download = (name: string) => this.download(getTopologyBlobKey(topologyId, name), `${directory}/${name}`);
      await Promise.all(Object.values(stormDistFiles).map(download));
      await this.#unpack(this.#runtime, await fs.readFile(`${directory}/${stormDistFiles.jar}`), directory);
      await this.#fetchDependencies(
        await fs.readFile(`${directory}/${stormDistFiles.code}`),
        `${directory}/${dependenciesFolder}`,
      );
      for (const blob of await this.#readBlobMap(directory)) await this.#localize(blob, directory);
      await fs.syncDirectory(directory);
      await fs.rename(directory, this.getDirectory(topologyId));
      await fs.syncDirectory(this.#paths.stormDists);
      this.#present.add(topologyId);
      log.info(`Finished downloading code for storm id ${topologyId}`);
    } catch (error) {
      await fs.remove(directory);
      throw error;
    }
  }

  async #fetchDependencies(code: Uint8Array, directory: string): Promise<void> {
    const keys = listDependencyKeys(gzipThrift(StormTopology).decode(code));
    if (keys.length === 0) return;
    await this.#runtime.fs.makeDirectory(directory);
    for (const [index, key] of keys.entries()) await this.download(key, `${directory}/${index}.jar`);
    await this.#runtime.fs.syncDirectory(directory);
  }

  async #readBlobMap(directory: string): Promise<MappedBlob[]> {
    return this.#tools === undefined ? [] : listMappedBlobs(await readTopologyConf(this.#runtime, directory));
  }

  async #localize(blob: MappedBlob, directory: string, beforeUpdate?: () => Promise<void>): Promise<void> {
    const { fs, random } = this.#runtime;
    const { version } = await this.#nimbus.calls.getBlobMeta({ key: blob.key });
    const tools = must(this.#tools, "tools for blobs");
    const tempPath = `${this.#tmp}/${createUuid(random)}`;
    return localizeBlob(
      { fs, tools, directory, tempPath, download: this.download.bind(this) },
      blob,
      version,
      beforeUpdate,
    );
  }

  /** Deletes the code of all topologies except `topologyIds`. */
  async keepOnly(topologyIds: ReadonlySet<string>): Promise<void> {
    for (const id of [...this.#present]) {
      if (topologyIds.has(id)) continue;
      this.#present.delete(id);
      this.#generations.delete(id);
      this.#runtime.log.info(`Removing code for storm id ${id}`);
      await this.#runtime.fs.remove(this.getDirectory(id));
    }
  }

  /** Downloads one whole blob, and compares its bytes with the blob's version, which is their checksum. */
  async download(key: string, path: string): Promise<void> {
    const { version, chunks } = await downloadBlob(this.#nimbus, key);
    const checksum = new BlobChecksum();
    const { fs } = this.#runtime;
    const file = await fs.open(path, "create");
    try {
      let size = 0;
      for await (const chunk of chunks) {
        if (size + chunk.length > blobBytesMax)
          throw damagedError(key, {
            en: `it is larger than ${blobBytesMax} bytes`,
            zh: `大小超过 ${blobBytesMax} 字节`,
          });
        await file.write(chunk, size);
        size += chunk.length;
        checksum.update(chunk);
      }
      if (checksum.value !== version)
        throw damagedError(key, {
          en: `its checksum is ${checksum.value}, but nimbus reports ${version}`,
          zh: `校验和为 ${checksum.value}，而 nimbus 记录的是 ${version}`,
        });
      await file.sync();
    } catch (error) {
      await fs.remove(path);
      throw error;
    } finally {
      await file.close();
    }
  }
}

const damagedError = defineError({
  code: "SL-BLOB-DAMAGED",
  meaning: {
    en: "A downloaded topology file differs from the copy on nimbus.",
    zh: "下载的 topology 文件与 nimbus 上的不一致。",
  },
  hint: {
    en: "the supervisor will download it again; if the problem persists, resubmit the topology",
    zh: "supervisor 会重新下载；如果问题仍然存在，请重新提交 topology",
  },
  exitCode: exitCodes.refused,
  retriable: true,
  describe: (key: string, why: Text) => ({
    what: {
      en: `blob ${key} differs from the copy on nimbus: ${why.en}`,
      zh: `blob ${key} 与 nimbus 上的不一致：${why.zh}`,
    },
    why: { en: "the download or the file stored on nimbus is corrupted", zh: "下载的内容或 nimbus 磁盘上的文件损坏了" },
  }),
});

/** Describes the failure for the log of a slot. */
export function downloadFailure(topologyId: string, error: unknown): string {
  return `Could not download code for storm id ${topologyId}: ${getErrorMessage(error)}`;
}
