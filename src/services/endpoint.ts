/** The addresses of servers. This code is pure. */
import type { Endpoint } from "./service-definition.ts";

/** Services listen on loopback, so that other machines cannot reach them directly. */
export const serviceHost = "127.0.0.1";

/** The ZooKeeper port that old Kafka clients connect to. */
export const zooKeeperPort = 2181;

/** Returns `host:port`, without the user and the password. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return `${host}:${port}`;
}
