/** Asks the servers at their ports whether they work. */

import { getServiceAddress, serviceHost, servicePorts } from "../platform/base/index.ts";
import { type Runtime, stretchTimeout, withTimeout } from "../runtime/index.ts";
import { loadKafkaAdmin } from "./kafka/client/index.ts";

export type Server = keyof typeof servicePorts;

const responseTimeoutMs = 2000;

/**
 * What a client says first, and how the server's answer begins. MySQL speaks first:
 * after four bytes comes its protocol's version.
 */
const greetings = {
  redis: { request: "PING\r\n", response: /^(?:\+PONG|-NOAUTH)/ },
  mysql: { request: "", response: /^.{4}\n/s },
  zookeeper: { request: "srvr", response: /^Zookeeper version/ },
} as const;

/** True means that some program accepts connections at the server's port. */
export async function isListening(runtime: Runtime, server: Server): Promise<boolean> {
  const socket = await connect(runtime, servicePorts[server]);
  socket?.handle({ data: () => {}, close: () => {} });
  socket?.destroy();
  return socket !== null;
}

/** `topics`: those that Kafka must serve. For a moment after its start, a broker calls existing topics unknown. */
export async function isServing(runtime: Runtime, server: Server, topics: readonly string[] = []): Promise<boolean> {
  if (server !== "kafka") return isGreeting(runtime, server, servicePorts[server]);
  if (!(await isListening(runtime, server))) return false;
  const admin = await loadKafkaAdmin(getServiceAddress(server));
  try {
    const timeoutMs = stretchTimeout(runtime.timers, responseTimeoutMs);
    return await withTimeout(runtime.timers, timeoutMs, admin.isServing(topics), () => false);
  } finally {
    await admin.close();
  }
}

/** True means that the first bytes at this port are those of such a server. */
export async function isGreeting(runtime: Runtime, server: keyof typeof greetings, port: number): Promise<boolean> {
  const socket = await connect(runtime, port);
  if (socket === null) return false;
  const { promise, resolve } = Promise.withResolvers<string>();
  socket.handle({ data: (bytes) => resolve(Buffer.from(bytes).toString("latin1")), close: () => resolve("") });
  socket.write(Buffer.from(greetings[server].request));
  const response = await withTimeout(
    runtime.timers,
    stretchTimeout(runtime.timers, responseTimeoutMs),
    promise,
    () => "",
  );
  socket.destroy();
  return greetings[server].response.test(response);
}

function connect({ net }: Runtime, port: number) {
  return net.connect({ host: serviceHost, port, timeoutMs: responseTimeoutMs }).catch(() => null);
}
