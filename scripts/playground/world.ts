/** The entry point of the playground's web worker. Each request from the page includes a port for the response. */
import { getErrorMessage, isStormLabError } from "../../src/platform/base/index.ts";
import { Playground } from "../../src/teaching/simulation/index.ts";
import type { ClusterRequest, WalkRequest } from "../../src/teaching/simulation/playground/messages.ts";

const playground = new Playground();

(globalThis as unknown as EventTarget).addEventListener("message", (event) => {
  const { data: order, ports } = event as unknown as {
    data: ClusterRequest | WalkRequest;
    ports: [InstanceType<typeof MessagePort>];
  };
  (order.order === "walk" ? playground.walk(order) : playground.handleCluster(order)).then(
    (snapshot) => ports[0].postMessage({ snapshot }),
    (error: unknown) => {
      const texts = isStormLabError(error) ? Object.values(error.messages) : [getErrorMessage(error)];
      ports[0].postMessage({ texts });
    },
  );
});
