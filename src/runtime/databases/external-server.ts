/** Redirects a topology to the server that a usual port stands for (docs/design/services.md). This code is pure. */
import { hiddenText } from "../../platform/base/index.ts";
import { redisPort } from "./errors.ts";

/** Where a server listens, and how to log in. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
  readonly user?: string | undefined;
  readonly password?: string | undefined;
}

/** Returns true if `address` refers to `server`, either directly or as `usualPort` on loopback. */
export function isAddressOf(address: Endpoint, usualPort: number, server?: Endpoint): boolean {
  const format = ({ host, port }: Endpoint) => `${host.toLowerCase().replace(/^127\.0\.0\.1$/, "localhost")}:${port}`;
  return [`localhost:${usualPort}`, server && format(server)].includes(format(address));
}

/**
 * Rewrites a Redis address that refers to `server` with that server's host and port, and with its credentials unless
 * the address has a password. Other addresses are returned unchanged.
 */
export function redirectRedis(address: string, server: Endpoint | undefined): string {
  if (server === undefined) return address;
  const url = URL.parse(address);
  if (url?.protocol !== "redis:") return address;
  if (!isAddressOf({ host: url.hostname, port: Number(url.port || redisPort) }, redisPort, server)) return address;
  url.host = `${server.host}:${server.port}`;
  if (url.password === "" || url.password === hiddenText) {
    url.username = encodeURIComponent(server.user ?? "");
    url.password = encodeURIComponent(server.password ?? "");
  }
  return url.href;
}
