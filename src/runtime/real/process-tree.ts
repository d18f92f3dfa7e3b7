/** Finds the processes that descend from one. Source: proc(5) and ps(1). */
import { readdirSync, readFileSync } from "node:fs";
import { runPs } from "./bsd-process-info.ts";
import { platform } from "./platform.ts";

/**
 * Returns `pid` and its descendants, parents first. Windows gives only `pid`.
 * An orphan has another parent, and is not found.
 */
export function listProcessTree(pid: number): number[] {
  const children = Map.groupBy(listParents(), ([, parent]) => parent);
  const tree = new Set([pid]);
  for (const each of tree) for (const [child] of children.get(each) ?? []) tree.add(child);
  return [...tree];
}

function listParents(): (readonly [pid: number, parent: number])[] {
  if (platform === "win32") return [];
  if (platform !== "linux") {
    const rows = runPs(["-ax", "-o", "pid=", "-o", "ppid="]).matchAll(/^\s*(\d+)\s+(\d+)/gm);
    return [...rows].map(([, pid, parent]) => [Number(pid), Number(parent)]);
  }
  return readdirSync("/proc").flatMap((name) => {
    if (!/^\d+$/.test(name)) return [];
    try {
      const stat = readFileSync(`/proc/${name}/stat`, "latin1");
      return [[Number(name), Number(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[1])] as const];
    } catch {
      // The process has exited in the meantime.
      return [];
    }
  });
}
