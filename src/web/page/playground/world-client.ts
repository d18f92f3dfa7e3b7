/** Talks to the simulated world, which runs in a web worker. So the page stays smooth while the world computes. */
import type { Text } from "../../../platform/i18n/index.ts";
import type {
  ClusterRequest,
  ClusterSnapshot,
  WalkRequest,
  WalkSnapshot,
} from "../../../teaching/simulation/playground/messages.ts";

/** `texts` say what has failed, why, and what to try. */
export type WorldResponse<Snapshot> = { readonly snapshot: Snapshot } | { readonly texts: readonly (string | Text)[] };

const source = URL.createObjectURL(new Blob([document.getElementById("world")?.textContent ?? ""]));

export class WorldClient {
  readonly #worker = new Worker(source);
  #last: Promise<unknown> = Promise.resolve();

  /** The world gets each order when it has answered the one before. */
  request(order: ClusterRequest): Promise<WorldResponse<ClusterSnapshot>>;
  request(order: WalkRequest): Promise<WorldResponse<WalkSnapshot>>;
  request(order: ClusterRequest | WalkRequest): Promise<unknown> {
    this.#last = this.#last.then(
      () =>
        new Promise((resolve) => {
          const { port1, port2 } = new MessageChannel();
          port1.onmessage = ({ data }) => {
            port1.close();
            resolve(data);
          };
          this.#worker.onerror = ({ message }) => resolve({ texts: [message] });
          this.#worker.postMessage(order, [port2]);
        }),
    );
    return this.#last;
  }

  /** Ends the world at once. Orders that wait are never answered. */
  close(): void {
    this.#worker.terminate();
  }
}
