/** Checks over HTTP whether the daemons of a role respond. */
import type { Runtime } from "../../src/runtime/index.ts";
import { fetchMetricsResponse } from "../../src/storm/health/index.ts";
import { type ClusterLayout, listEndpoints } from "../cluster/layout.ts";

/** Returns `host:port` of the daemons that do not respond. */
export async function findSilentDaemons(
  runtime: Runtime,
  layout: ClusterLayout,
  service: "drpc" | "ui" | "prometheus",
): Promise<string[]> {
  const endpoints = listEndpoints(layout, service === "drpc" ? "drpcHttp" : service);
  const answers = await Promise.all(endpoints.map((address) => fetchMetricsResponse(runtime, address)));
  return endpoints.flatMap(({ host, port }, index) => (answers[index] !== "" ? [] : [`${host}:${port}`]));
}
