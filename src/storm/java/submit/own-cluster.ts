/**
 * Ends a program of `submit` that starts a LocalCluster. That would open ports to other machines, and keep Java alive for ever. Apache's
 * `storm jar` has no LocalCluster on its class path, so such a program fails there, too.
 */

import { pushAll } from "../../../platform/base/index.ts";
import { basename } from "../../../platform/base/paths.ts";
import type { Child, FileSystem } from "../../../runtime/index.ts";
import { localClusterMark } from "../../../tools/index.ts";

/** Storm 2.8 logs this as soon as a LocalCluster has made its first two folders: its `storm.home`, and that of its ZooKeeper server. */
const startLine = /^(.*) Starting inprocess zookeeper at port \d+ and dir (.*)$/;
/** Storm names its temporary folders like this. No other folder may be removed. */
const uuid = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

export class OwnClusterGuard {
  /** True once the program has started a LocalCluster. */
  hasOwnCluster = false;
  readonly #child: Child;
  readonly #folders: string[] = [];

  constructor(child: Child) {
    this.#child = child;
  }

  /** Takes a line of the program's output. Returns false if that line is for the user. */
  handleLine(line: string): boolean {
    const at = line.indexOf(localClusterMark);
    if (at < 0) return false;
    const found = startLine.exec(line.slice(at + localClusterMark.length));
    if (found !== null) {
      // After SIGTERM, the cluster would go on starting while the shutdown hooks run.
      this.#child.signal("SIGKILL");
      this.hasOwnCluster = true;
      pushAll(
        this.#folders,
        found.slice(1).filter((path) => uuid.test(basename(path))),
      );
    }
    return true;
  }

  /** Call it when Java has ended. */
  async removeFolders(fs: FileSystem): Promise<void> {
    for (const folder of this.#folders) await fs.remove(folder);
  }
}
