/** Reads a znode and its children for display, either once or whenever one of its watches fires. */

import type { HttpStream } from "../../network/http/index.ts";
import { hiddenText, isSecretName } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import type { UiZnode } from "../../storm/client/index.ts";
import { toDataJson, toStatJson, watchZnodes } from "../../storm/cluster-state/index.ts";
import { redactNested } from "../../storm/conf/index.ts";
import { checkPath, openZooKeeper, type ZooKeeperClient, type ZooKeeperClientOptions } from "../../zookeeper/index.ts";

/** The polling interval, as a fallback for watch events. */
const pollMs = 10_000;
/** The maximum number of children that are shown. */
const childrenMax = 5000;
/** The maximum amount of znode data to display. */
const dataBytesMax = 256 * 1024;

export class Znodes implements AsyncDisposable {
  readonly #runtime: Runtime;
  readonly #options: ZooKeeperClientOptions;
  /** Opened by the first request, since most daemons never get one. */
  #client: ZooKeeperClient | null = null;

  constructor(runtime: Runtime, options: ZooKeeperClientOptions) {
    this.#runtime = runtime;
    this.#options = options;
  }

  /**
   * Reads a znode, or returns null if it does not exist. Throws SL-ZK-PATH and the errors of a client. `watch` is
   * called once, at the next change.
   */
  async read(path: string, watch?: () => void): Promise<UiZnode | null> {
    checkPath(path);
    this.#client ??= openZooKeeper(this.#runtime, this.#options);
    const options = watch === undefined ? {} : { watch };
    const [node, found] = await Promise.all([
      this.#client.getData(path, options),
      this.#client.getChildren(path, options),
    ]);
    if (node === null || found === null) {
      // Only `exists` can set a watch on a znode that does not exist yet.
      if (watch !== undefined) await this.#client.exists(path, { watch });
      return null;
    }
    const isShown = (node.data?.length ?? 0) <= dataBytesMax;
    const { data, encoding } = toDataJson(path, isShown ? node.data : null, false);
    // The path may indicate that the data is secret, as in /storm/credentials/ID.
    const isSecret = isSecretName(path) && data !== null;
    return {
      path,
      children: [...found.children].sort().slice(0, childrenMax),
      encoding: isShown ? encoding : "too long to show",
      data: isSecret ? hiddenText : redactNested(data),
      stat: toStatJson(node.stat),
    };
  }

  /**
   * Sends the node now and after each change, as events named `znode`. Null data means that it does not exist.
   * Throws SL-ZK-PATH.
   */
  streamChanges(path: string): HttpStream {
    checkPath(path);
    return {
      status: 200,
      contentType: "text/event-stream;charset=utf-8",
      begin: (write) => {
        let lastSent = "";
        const watcher = watchZnodes(this.#runtime, {
          name: `znode ${path}`,
          pollMs,
          read: (watch) => this.read(path, watch),
          onValue: (node) => {
            const text = JSON.stringify(node);
            // If nothing changed, send a keep-alive comment.
            write(text === lastSent ? ": still here\n\n" : `event: znode\ndata: ${text}\n\n`);
            lastSent = text;
          },
        });
        return () => watcher.stop();
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#client?.close();
  }
}
