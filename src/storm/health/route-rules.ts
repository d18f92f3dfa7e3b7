/** Lists the redirections of a Java topology, and warns of those that may change its results. This code is pure. */
import { serverTitles } from "../../services/index.ts";
import { isRedirected, listRouteWarnings, mainRoutesKey, parseRoute } from "../../services/routes.ts";
import type { TopologyFacts } from "./facts.ts";
import { createProblem, type Problem } from "./problem.ts";

export function findRouteProblems({ info, conf }: TopologyFacts): Problem[] {
  const records = new Set([conf[mainRoutesKey] ?? [], info.routes ?? []].flat().map(String));
  const routes = [...records].sort().flatMap((record) => parseRoute(record) ?? []);
  const subject = { topology: info.name };
  return [
    ...listRouteWarnings(routes).map((warning) =>
      createProblem("warning", "SL-DOCTOR-SERVER-ADDRESS", subject, { ...subject, warning }),
    ),
    ...routes.filter(isRedirected).map(({ server, address, service }) =>
      createProblem("info", "SL-DOCTOR-REDIRECTED", subject, {
        ...subject,
        title: serverTitles[server],
        address,
        service,
      }),
    ),
  ];
}
