/** Describes the storm-lab that exports or imports a bundle. */
import type { FileSystem } from "../../src/runtime/index.ts";

export interface Installation {
  /** The folder with storm-lab's package.json. */
  readonly packageFolder: string;
  /** Node's name for this platform and processor, such as `linux-x64`. */
  readonly system: string;
  /** The executable, if storm-lab runs as a single file. Null means that it is an npm package. */
  readonly singleFile: string | null;
  /**
   * The file system for files that other users may need to read: the archive, the unpacked program and Maven's files.
   */
  readonly fs: FileSystem;
}
