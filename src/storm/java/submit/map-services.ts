/** Leads a submitted program to the services of its cluster: its `main`, and its workers. */

import {
  type JarOptions,
  type LinkedJars,
  listMappingOptions,
  type Mapping,
  type Needs,
  ProgramCode,
} from "../../../java/index.ts";
import { listAgentOptions, type Toolchain } from "../../../java/toolchain.ts";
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
  toolchain: Toolchain & { readonly mainClass: string },
  linked: LinkedJars,
  { argv, workingFolder, provide }: JarOptions & { readonly provide?: Provide | undefined },
  isLocal: boolean,
): Promise<{ readonly jvmOptions: readonly string[]; readonly overrides: readonly string[] }> {
  const none = { jvmOptions: [], overrides: [] };
  if (provide === undefined) return none;
  const code = await ProgramCode.read(toolchain.runtime.fs, { home: toolchain.stormHome, linked, run: toolchain });
  const needs = await code.findNeeds(toolchain.runtime.fs, argv.slice(1), workingFolder ?? ".");
  const mapping = await provide(needs);
  if (mapping.services.length === 0 && !mapping.external?.length) return none;
  const options = listMappingOptions(mapping);
  const jvmOptions = isLocal ? [...(await listAgentOptions(toolchain)), ...options] : [];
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
