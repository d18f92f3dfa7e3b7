/** Queries the services' contents before a plan deletes or abandons their data (docs/design/connectors.md). */

import { must } from "../../src/platform/base/index.ts";
import { getFolderOnNode } from "../cluster/layout.ts";
import { getServiceFolder } from "../cluster/service-daemons.ts";
import type { ServiceLoss } from "../plan/loss.ts";
import type { ClusterChange, StateFacts } from "../plan/losses.ts";
import { findAffectedServices } from "../plan/service-losses.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { createSite } from "./create-site.ts";
import { waitForResponse } from "./state-facts.ts";

/** The timeout is long because on a host each query starts a process, and all queries run in parallel. */
const contentsTimeoutMs = 15_000;

/** Returns the data that services would lose, except for services that are known to be empty and unused. */
export async function fetchServiceLosses(
  context: ProvisionContext,
  { plan, before, after }: ClusterChange,
  facts: StateFacts,
): Promise<ServiceLoss[]> {
  const ask = <T>(answer: Promise<T>) => waitForResponse(context.runtime, answer, contentsTimeoutMs);
  const losses = findAffectedServices(plan, before, after).map(async ({ service, outcome, status }) => {
    const site = createSite(context, before);
    const hasData = async () =>
      (await site.openFiles(must(before.nodes[0], "node1"))).has(
        `${getServiceFolder(getFolderOnNode(before, 1), service)}/data`,
      );
    if (status === "former" && (await ask(hasData())) === false) return [];
    const list = async () => (await site.openServices()).listContents(service);
    const contents = status === "running" ? await ask(list()) : null;
    const users = facts.topologies.filter(({ services }) => services?.includes(service)).map(({ name }) => name);
    if (contents?.count === 0 && users.length === 0) return [];
    const isComplete = facts.files !== null && !facts.topologies.some(({ services }) => services === undefined);
    const usedBy = users.length > 0 || isComplete ? users.sort() : null;
    return [
      { kind: "service", service, outcome, contents, usedBy, mayHaveOtherUsers: !isComplete, topology: null } as const,
    ];
  });
  return (await Promise.all(losses)).flat();
}
