/** Stores the read offsets of files, so that a restarted spout can resume. */
import type { TransactionalState } from "../../storm/topology/index.ts";
import type { AckedPosition } from "../acked-ranges.ts";
import type { ReadPart } from "./read-part.ts";

export interface Offset extends AckedPosition, ReadPart {
  readonly inode: string;
  /** The last known path of the file. */
  readonly path: string;
  /** The last path at which a pattern found the file. It differs from `path` after a rotation out of the pattern. */
  readonly matchedPath?: string | undefined;
  /** The host that has read the file. It is absent in a local run. */
  readonly host?: string | undefined;
  /** The time since which no file has had this content. */
  readonly missingMs?: number | undefined;
  /** True if the file is missing only because the pattern has changed. The offset is kept for a later pattern. */
  readonly isExcluded?: boolean | undefined;
  /** True if another task has read the content in another file, and the task of this inode has yet to take over. */
  readonly isHandedOver?: boolean | undefined;
}

type Key = Pick<Offset, "inode" | "isHandedOver">;

/** An offset that is handed over has its own znode, so that each znode has one writer. */
function toName({ inode, isHandedOver }: Key): string {
  return isHandedOver ? `${inode}.handed-over` : inode;
}

function toInode(name: string): string {
  return name.replace(/\..*/, "");
}

/**
 * Returns a key for an offset whose inode may belong to another file by now. No file has an inode with leading zeros,
 * and they leave the offset with the same task.
 */
export function findFreeInode(inode: string, taken: ReadonlySet<string>): string {
  return taken.has(inode) ? findFreeInode(`0${inode}`, taken) : inode;
}

/** Parses an offset. Without an `end`, its mark belongs to the acked position. */
export function parseOffset<T extends Offset>(text: string): T {
  const offset = JSON.parse(text) as T;
  return { ...offset, end: offset.end ?? offset.position };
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
    const offsets = new Map<string, Offset>();
    const loadOne = async (name: string) => {
      const text = await this.state.get(`${this.folder}/${name}`);
      if (text !== null) offsets.set(name, { ...parseOffset(text), inode: toInode(name) });
    };
    await Promise.all((await this.state.list(this.folder)).map(loadOne));
    // Meanwhile, another task may have moved an offset to a new name.
    await Promise.all((await this.state.list(this.folder)).filter((name) => !offsets.has(name)).map(loadOne));
    return [...offsets.values()];
  }

  /** Returns the inodes of the offsets that are handed over. */
  async listHandedOver(): Promise<string[]> {
    return (await this.state.list(this.folder)).filter((name) => name !== toInode(name)).map(toInode);
  }

  keep(offset: Offset): Promise<void> {
    return this.state.set(`${this.folder}/${toName(offset)}`, JSON.stringify({ ...offset, host: this.host }));
  }

  /** Replaces the stored offsets of the files that `isMine` chooses by inode. */
  async replace(offsets: readonly Offset[], isMine: (inode: string) => boolean = () => true): Promise<void> {
    for (const offset of await this.load()) if (isMine(offset.inode)) await this.forget(offset);
    for (const offset of offsets) if (isMine(offset.inode)) await this.keep(offset);
  }

  forget(key: Key): Promise<void> {
    return this.state.remove(`${this.folder}/${toName(key)}`);
  }
}
