/** The client of the simulation, which runs in a web worker so that the page stays responsive. */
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

  /** Sends a request after the previous one has completed. */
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

  /** Terminates the simulation. Pending requests never settle. */
  close(): void {
    this.#worker.terminate();
  }
}
