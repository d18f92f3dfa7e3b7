/** Stores the read offsets of files, so that a restarted spout can resume. */
import type { TransactionalState } from "../../storm/topology/index.ts";
import type { AckedPosition } from "../acked-ranges.ts";
import type { ReadPart } from "./read-part.ts";

export interface Offset extends AckedPosition, ReadPart {
  /** The name of the offset's znode. It never changes, and begins with the number that selects the task. */
  readonly key: string;
  /** The last known inode and path of the file. */
  readonly inode: string;
  readonly path: string;
  /** When that file was created, which tells it from a later one with its inode. */
  readonly createdMs?: number | undefined;
  /** How often the offset has moved to another inode or to other content. Default: 0. */
  readonly moves?: number | undefined;
  /** The last path at which a pattern found the file. It differs from `path` after a rotation out of the pattern. */
  readonly matchedPath?: string | undefined;
  /** The host that has read the file. It is absent in a local run. */
  readonly host?: string | undefined;
  /** The time since which the spout has not found the file. */
  readonly missingMs?: number | undefined;
}

/** Returns the index of the task that reads the file with this key or inode. */
export function findTaskIndex(key: string, tasks: number): number {
  return Number(BigInt(key.replace(/\D.*/, "")) % BigInt(tasks));
}

/** Parses an offset. Older ones may have their inode only as their key, and their mark at the acked position. */
export function parseOffset<T extends Offset>(key: string, text: string): T {
  const offset = JSON.parse(text) as T;
  return { ...offset, key, inode: offset.inode ?? key, end: offset.end ?? offset.position };
}

export class FileOffsets {
  private readonly state: TransactionalState;
  private readonly folder: string;
  private readonly host: string | undefined;

  /** `host` is stored with each offset. It is null in a local run. */
  constructor(state: TransactionalState, folder: string, host: string | null) {
    this.host = host ?? undefined;
    this.state = state;
    this.folder = folder;
  }

  async load(): Promise<Offset[]> {
    const loadOne = async (key: string): Promise<Offset[]> => {
      const text = await this.state.get(`${this.folder}/${key}`);
      return text === null ? [] : [parseOffset(key, text)];
    };
    return (await Promise.all((await this.state.list(this.folder)).map(loadOne))).flat();
  }

  keep(offset: Offset): Promise<void> {
    return this.state.set(`${this.folder}/${offset.key}`, JSON.stringify({ ...offset, host: this.host }));
  }

  /** Replaces the stored offsets that `isMine` chooses by key. */
  async replace(offsets: readonly Offset[], isMine: (key: string) => boolean = () => true): Promise<void> {
    for (const key of await this.state.list(this.folder)) if (isMine(key)) await this.forget(key);
    for (const offset of offsets) if (isMine(offset.key)) await this.keep(offset);
  }

  forget(key: string): Promise<void> {
    return this.state.remove(`${this.folder}/${key}`);
  }
}
