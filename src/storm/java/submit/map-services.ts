/** Leads a submitted program to the services of its cluster: its `main`, and its workers. */

import {
  listMappingOptions,
  listRedirectOptions,
  type Mapping,
  type Needs,
  type Program,
} from "../../../java/index.ts";
import { getServiceAddress } from "../../../services/index.ts";
import { agentOptionsKey } from "../worker/launch-command.ts";

/** In a topology's conf: the databases that its code uses. Its results are read from them. */
const addressesKey = "storm-lab.results.addresses";

/** Is called before Java starts. */
export type Provide = (needs: Needs) => Promise<Mapping>;

/**
 * Returns options for the `java` that submits, and keys for its topologies.
 * `isLocal`: the cluster and its services are on this machine. Otherwise only the workers get the agent.
 */
export async function mapServices(
  program: Program,
  provide: Provide | undefined,
  isLocal: boolean,
): Promise<{ readonly jvmOptions: readonly string[]; readonly overrides: readonly string[] }> {
  if (provide === undefined) return { jvmOptions: [], overrides: [] };
  const { needs } = program;
  const mapping = await provide(needs);
  const jvmOptions = isLocal ? await listRedirectOptions(program, mapping) : [];
  if (mapping.services.length === 0 && !mapping.external?.length) return { jvmOptions, overrides: [] };
  const options = listMappingOptions(mapping);
  return {
    jvmOptions,
    overrides: [
      `${agentOptionsKey}=${JSON.stringify(options)}`,
      `${addressesKey}=${JSON.stringify(listAddresses(needs))}`,
    ],
  };
}

function listAddresses({ servers, databases }: Needs): string[] {
  const names = databases.length === 0 ? [""] : databases;
  return [
    ...(servers.includes("redis") ? [`redis://${getServiceAddress("redis")}`] : []),
    ...(servers.includes("mysql") ? names.map((name) => `mysql://${getServiceAddress("mysql")}/${name}`) : []),
  ];
}
