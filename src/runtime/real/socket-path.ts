/** Reaches Unix sockets whose paths are too long for a socket address. Source: unix(7), proc_pid_fd(5). */
import { open } from "node:fs/promises";
import { basename, dirname } from "../../platform/base/paths.ts";
import { platform } from "./platform.ts";

const pathBytesMax = 107;

/** Calls `use` with a path that leads to the same socket. On Linux it is short, if the socket's own name is. */
export async function withShortSocketPath<T>(path: string, use: (path: string) => Promise<T>): Promise<T> {
  if (platform !== "linux" || Buffer.byteLength(path) <= pathBytesMax) return use(path);
  await using folder = await open(dirname(path));
  return await use(`/proc/self/fd/${folder.fd}/${basename(path)}`);
}
