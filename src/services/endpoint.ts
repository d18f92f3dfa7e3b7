/** The addresses of servers, and the mark of storm-lab's own. This code is pure. */
import type { Endpoint } from "./service-definition.ts";

/** Services listen on loopback, so that other machines cannot reach them directly. */
export const serviceHost = "127.0.0.1";

/** The ZooKeeper port that old Kafka clients connect to. */
export const zooKeeperPort = 2181;

/**
 * Each server that storm-lab starts reports this value in a setting, so that a client can tell it from one of the
 * user's. ServerMark.java reads it before a connection is redirected.
 */
export const serverMark = "storm-lab";

/** The folder of a proxied server's Unix socket, in its working folder. Only the owner may enter it. */
export const socketFolderName = "socket";

/**
 * Returns the path of the Unix socket of a proxied server with this working `folder`. Servers get it relative to their
 * data folder, because a socket's path is limited to 107 bytes.
 */
export function getSocketPath(folder: string): string {
  return `${folder}/${socketFolderName}/server.sock`;
}

/** Returns `host:port`, without the user and the password. */
export function formatEndpoint({ host, port }: Endpoint): string {
  return `${host}:${port}`;
}
