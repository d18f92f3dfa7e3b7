/** Prints one line for each machine of a cluster that the doctor has examined. */
import type { HostFacts, HostLook } from "../../../../provision/index.ts";
import { isStormLabError } from "../../../base/index.ts";
import { leftTable } from "../../../language/index.ts";
import type { DoctorSay } from "./doctor-texts.ts";

const gigabyte = 1_000_000_000;

export function hostLines(looks: readonly HostLook[], say: DoctorSay): string[] {
  const heads = [say("node"), say("host"), say("memory"), say("disk"), say("clock"), say("system")];
  const rows = looks.map(({ node, address, found }) => {
    if (isStormLabError(found)) return [node, address, "", "", "", say("notReached")];
    const { availableBytes, freeBytes, aheadMs, system, kernel, processor, glibc } = found as HostFacts;
    const clock = aheadMs === null ? "?" : `${aheadMs < 0 ? "-" : "+"}${(Math.abs(aheadMs) / 1000).toFixed(1)} s`;
    const told = [system === "" ? kernel : system, ...(glibc === null ? [] : [`glibc ${glibc}`]), processor];
    return [node, address, sizeText(availableBytes), sizeText(freeBytes), clock, told.join(", ")];
  });
  return leftTable([heads, ...rows]);
}

/** The same data for a program. */
export function hostData(looks: readonly HostLook[]): object[] {
  return looks.map(({ node, address, home, found }) =>
    isStormLabError(found) ? { node, address, home, error: found.code } : { node, address, home, ...found },
  );
}

function sizeText(bytes: number | null): string {
  return bytes === null ? "?" : `${(bytes / gigabyte).toFixed(1)} GB`;
}
