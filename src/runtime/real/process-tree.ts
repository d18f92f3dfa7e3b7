/** Finds the descendants of a process. Source: proc(5) and ps(1). */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { runPs } from "./bsd-process-info.ts";
import { platform } from "./platform.ts";

/**
 * Returns `pid` and its descendants, parents first. On Windows, returns only `pid`. Descendants whose parent has exited
 * are not found.
 */
export function listProcessTree(pid: number): number[] {
  const listChildren = hasChildrenFiles() ? readChildren : scanAllProcesses();
  const tree = new Set([pid]);
  for (const each of tree) for (const child of listChildren(each)) tree.add(child);
  return [...tree];
}

/** Linux has these files if it was built with CONFIG_PROC_CHILDREN. */
function hasChildrenFiles(): boolean {
  return platform === "linux" && existsSync(`/proc/self/task/${process.pid}/children`);
}

/** Each thread lists only the children that it has started itself. */
function readChildren(pid: number): number[] {
  const threads = readUnlessEnded(() => readdirSync(`/proc/${pid}/task`));
  return threads.flatMap((thread) =>
    readUnlessEnded(() => readFileSync(`/proc/${pid}/task/${thread}/children`, "utf8").match(/\d+/g) ?? []).map(Number),
  );
}

function readUnlessEnded<T>(read: () => T[]): T[] {
  try {
    return read();
  } catch {
    // The process or thread has ended meanwhile.
    return [];
  }
}

function scanAllProcesses(): (pid: number) => number[] {
  const byParent = Map.groupBy(listParents(), ([, parent]) => parent);
  return (pid) => (byParent.get(pid) ?? []).map(([child]) => child);
}

function listParents(): (readonly [pid: number, parent: number])[] {
  if (platform === "win32") return [];
  if (platform !== "linux") {
    const rows = runPs(["-ax", "-o", "pid=", "-o", "ppid="]).matchAll(/^\s*(\d+)\s+(\d+)/gm);
    return [...rows].map(([, pid, parent]) => [Number(pid), Number(parent)]);
  }
  return readdirSync("/proc").flatMap((name) => {
    if (!/^\d+$/.test(name)) return [];
    return readUnlessEnded(() => {
      const stat = readFileSync(`/proc/${name}/stat`, "latin1");
      return [[Number(name), Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1])] as const];
    });
  });
}
