/** Stores the read offsets of files, so that a restarted spout can resume. */
import type { TransactionalState } from "../../storm/topology/index.ts";
import type { AckedPosition } from "../acked-ranges.ts";

export interface Offset extends AckedPosition {
  /** The last known path of the file. */
  readonly path: string;
  /** A checksum of the bytes just before the position, from `markAt`. */
  readonly mark: string;
  /** The host that has read the file. It is absent in a local run. */
  readonly host?: string;
}

export class FileOffsets {
  private readonly state: TransactionalState;
  private readonly folder: string;
  private readonly host: Pick<Offset, "host">;
  /** The last written offset of each file, by inode. */
  private readonly kept = new Map<string, Offset>();

  /** `host` is stored with each offset. It is null in a local run. */
  constructor(state: TransactionalState, folder: string, host: string | null) {
    this.host = host === null ? {} : { host };
    this.state = state;
    this.folder = folder;
  }

  /** Returns the offsets by inode. */
  async load(): Promise<Map<string, Offset>> {
    const offsets = new Map<string, Offset>();
    for (const inode of await this.state.list(this.folder)) {
      const text = await this.state.get(`${this.folder}/${inode}`);
      if (text !== null) offsets.set(inode, JSON.parse(text) as Offset);
    }
    return offsets;
  }

  /** Returns whether this offset was the last one written. */
  has(inode: string, path: string, { position, gaps }: AckedPosition): boolean {
    const kept = this.kept.get(inode);
    return kept?.path === path && kept.position === position && String(kept.gaps) === String(gaps);
  }

  async keep(inode: string, offset: Offset): Promise<void> {
    await this.state.set(`${this.folder}/${inode}`, JSON.stringify({ ...this.host, ...offset }));
    this.kept.set(inode, offset);
  }

  /** Replaces the stored offsets of the files that `isMine` chooses by inode. */
  async replace(offsets: ReadonlyMap<string, Offset>, isMine: (inode: string) => boolean = () => true): Promise<void> {
    for (const inode of await this.state.list(this.folder)) if (isMine(inode)) await this.forget(inode);
    for (const [inode, offset] of offsets) if (isMine(inode)) await this.keep(inode, offset);
  }

  async forget(inode: string): Promise<void> {
    this.kept.delete(inode);
    await this.state.remove(`${this.folder}/${inode}`);
  }
}
