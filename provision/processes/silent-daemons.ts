/** Checks whether the daemons of a role answer. It asks them over HTTP, which all of them serve. */
import { type Runtime, stretchTimeout } from "../../src/runtime/index.ts";
import { type ClusterLayout, listEndpoints } from "../cluster/layout.ts";

/** A starting daemon is asked again soon. */
const responseTimeoutMs = 2000;
const probeRequest = "GET /metrics HTTP/1.1\r\nHost: storm-lab\r\nConnection: close\r\n\r\n";

/** Returns `host:port` of the daemons that do not answer. */
export async function findSilentDaemons(
  runtime: Runtime,
  layout: ClusterLayout,
  service: "drpc" | "ui" | "prometheus",
): Promise<string[]> {
  const endpoints = listEndpoints(layout, service === "drpc" ? "drpcHttp" : service);
  const answers = await Promise.all(endpoints.map(({ host, port }) => isResponding(runtime, host, port)));
  return endpoints.flatMap(({ host, port }, index) => (answers[index] === true ? [] : [`${host}:${port}`]));
}

/** An accepted connection proves nothing: where ports are published, the container engine accepts it. */
async function isResponding({ net, timers }: Runtime, host: string, port: number): Promise<boolean> {
  const timeoutMs = stretchTimeout(timers, responseTimeoutMs);
  const socket = await net.connect({ host, port, timeoutMs }).catch(() => null);
  return (
    socket !== null &&
    new Promise((resolve) => {
      const end = (answered: boolean): void => {
        timer.cancel();
        socket.destroy();
        resolve(answered);
      };
      const timer = timers.after(timeoutMs, () => end(false));
      socket.handle({ data: () => end(true), close: () => end(false) });
      socket.write(Buffer.from(probeRequest));
    })
  );
}
