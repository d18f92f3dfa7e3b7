/** Finds out whether a process is still writing to a file. */
import { lstat, readdir, readlink, realpath } from "node:fs/promises";

/** Each link in /proc/PID/fd names an open file, and its permission bits show the access mode. Source: proc(5). */
export async function isOpenForWriting(path: string): Promise<boolean> {
  // Every step is best effort: processes exit, other accounts' are hidden, and only Linux has /proc.
  const target = await realpath(path).catch(() => path);
  const writes = async (link: string): Promise<boolean> =>
    (await readlink(link)) === target && ((await lstat(link)).mode & 0o200) !== 0;
  for (const pid of (await readdir("/proc").catch(() => [])).filter((name) => /^\d+$/.test(name))) {
    const descriptors = await readdir(`/proc/${pid}/fd`).catch(() => []);
    const found = await Promise.all(descriptors.map((fd) => writes(`/proc/${pid}/fd/${fd}`).catch(() => false)));
    if (found.includes(true)) return true;
  }
  return false;
}
