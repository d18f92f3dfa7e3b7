/** Gets from macOS tools the information that Linux provides in /proc. Source: ps(1), lsof(8) and vm_stat(1). */
import { spawnSync } from "node:child_process";
import { runPs } from "./bsd-process-info.ts";

const toolTimeoutMs = 5000;

export function listBsdProcesses(): { readonly pid: number; readonly command: string }[] {
  const rows = runPs(["-axww", "-o", "pid=", "-o", "command="]).matchAll(/^\s*(\d+) (.*)$/gm);
  return [...rows].map(([, pid, command = ""]) => ({ pid: Number(pid), command }));
}

/** Finds the process that listens on a port. Returns null if it is not this user's, or if `lsof` is missing. */
export function findBsdPortHolder(host: string, port: number) {
  const listeners = runTool("lsof", ["-nP", `-iTCP:${port}`, "-sTCP:LISTEN", "-Fpn"]).split(/^(?=p)/m);
  const isThere = (fields: string) => ["*", host].some((address) => fields.includes(`\nn${address}:${port}\n`));
  const pid = Number.parseInt(listeners.find(isThere)?.slice(1) ?? "", 10);
  return listBsdProcesses().find((each) => each.pid === pid) ?? null;
}

/** Returns the available memory, or null if `vm_stat` does not report it. */
export function readBsdAvailableBytes(): number | null {
  return parseVmStat(runTool("vm_stat", []));
}

/** Counts inactive and speculative pages as available, because macOS keeps few pages free and can reclaim these. */
export function parseVmStat(text: string): number | null {
  const pageBytes = /page size of (\d+) bytes/.exec(text)?.[1];
  if (pageBytes === undefined) return null;
  const counts = [...text.matchAll(/^Pages (?:free|inactive|speculative):\s+(\d+)/gm)];
  return counts.reduce((sum, [, count]) => sum + Number(count), 0) * Number(pageBytes);
}

function runTool(program: string, args: readonly string[]): string {
  return spawnSync(program, args, { encoding: "utf8", timeout: toolTimeoutMs }).stdout ?? "";
}
