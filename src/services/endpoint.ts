/** The addresses of servers. This code is pure. */
import type { Endpoint } from "./service-definition.ts";

/** No other machine can reach a server that storm-lab starts. */
export const serviceHost = "127.0.0.1";

/** Old clients of Kafka ask the ZooKeeper at this port. */
export const zooKeeperPort = 2181;

/** Returns `host:port`, without the user and the password. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return `${host}:${port}`;
}
