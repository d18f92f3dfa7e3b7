/** Leads a submitted program to the services of its cluster: its `main`, and its workers. */
import type { LinkedJars } from "../link/link-jars.ts";
import type { Mapping } from "../needs/address-mapping.ts";
import { listAgentOptions } from "../needs/agent-options.ts";
import type { Needs } from "../needs/find-needs.ts";
import { ProgramCode } from "../program/program-code.ts";
import type { Toolchain } from "../support/support-classes.ts";
import { agentOptionsKey } from "../worker/launch-command.ts";

/** Is called before Java starts. */
export type Provide = (needs: Needs) => Promise<Mapping>;

/**
 * `argv`: the main class and its arguments. Returns options for the `java` that submits, and keys for its topologies.
 */
export async function mapServices(
  toolchain: Toolchain & { readonly mainClass: string },
  linked: LinkedJars,
  argv: readonly string[],
  provide: Provide | undefined,
): Promise<{ readonly jvmOptions: readonly string[]; readonly overrides: readonly string[] }> {
  const none = { jvmOptions: [], overrides: [] };
  if (provide === undefined) return none;
  const code = await ProgramCode.read(toolchain.runtime.fs, { home: toolchain.stormHome, linked, run: toolchain });
  const needs = code.findNeeds(argv.slice(1));
  const mapping = await provide(needs);
  if (mapping.services.length === 0) return none;
  const jvmOptions = await listAgentOptions(toolchain, needs, mapping);
  return { jvmOptions, overrides: [`${agentOptionsKey}=${JSON.stringify(jvmOptions)}`] };
}
