/** Blames the missing key, and not the topology, if a DRPC spout has no servers. This code is pure. */
import type { Problem } from "../../../src/storm/health/index.ts";
import { lacksDrpcServers } from "../../../src/storm/health/index.ts";
import { error } from "../finding.ts";
import { suggestDrpcServers } from "./live-checks.ts";

/** `drpcHost` is a host on which a DRPC server is running. */
export function explainDrpcSpouts(findings: readonly Problem[], drpcHost: string | null): Problem[] {
  const failures = findings.filter(lacksDrpcServers);
  const host = failures.find(({ values }) => values.host !== undefined)?.values.host;
  const file = findings.find(({ code }) => code === "SL-DOCTOR-DRPC-UNSET")?.values.file ?? {
    en: `the configuration that the topology's worker${host === undefined ? "" : ` on ${host}`} was started with`,
    zh: `${host === undefined ? "" : `${host} 上的 `}worker 启动时使用的配置`,
  };
  const fix = drpcHost === null ? null : suggestDrpcServers(drpcHost);
  return failures.map(({ values: { topology = "" } }) =>
    error("SL-DOCTOR-DRPC-UNSET", { file, topology }, '"No DRPC servers configured"', fix),
  );
}
