/** Prints one line for each machine of a cluster that the doctor has examined. */
import type { HostFacts, HostInspection } from "../../../../../provision/index.ts";
import { isStormLabError } from "../../../../platform/base/index.ts";
import { formatLeftTable } from "../../../../platform/i18n/index.ts";
import type { DoctorTranslator } from "./doctor-texts.ts";

const gigabyte = 1_000_000_000;

export function renderHosts(inspections: readonly HostInspection[], t: DoctorTranslator): string[] {
  const heads = [t("node"), t("host"), t("memory"), t("disk"), t("clock"), t("system")];
  const rows = inspections.map(({ node, address, found }) => {
    if (isStormLabError(found)) return [node, address, "", "", "", t("notReached")];
    const { availableBytes, freeBytes, aheadMs, system, kernel, processor, glibc } = found as HostFacts;
    const clock = aheadMs === null ? "?" : `${aheadMs < 0 ? "-" : "+"}${(Math.abs(aheadMs) / 1000).toFixed(1)} s`;
    const details = [system === "" ? kernel : system, ...(glibc === null ? [] : [`glibc ${glibc}`]), processor];
    return [node, address, formatSize(availableBytes), formatSize(freeBytes), clock, details.join(", ")];
  });
  return formatLeftTable([heads, ...rows]);
}

/** Converts the inspections for JSON output. */
export function toHostsJson(inspections: readonly HostInspection[]): object[] {
  return inspections.map(({ node, address, home, found }) =>
    isStormLabError(found) ? { node, address, home, error: found.code } : { node, address, home, ...found },
  );
}

function formatSize(bytes: number | null): string {
  return bytes === null ? "?" : `${(bytes / gigabyte).toFixed(1)} GB`;
}
