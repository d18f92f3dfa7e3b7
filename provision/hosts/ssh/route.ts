/** Describes where this machine connects to reach an SSH host, and which file decides that. */
import { join } from "../../../src/platform/base/paths.ts";
import { isLoopback, parseSubnet, type Runtime } from "../../../src/runtime/index.ts";
import { thisMachine } from "../../../src/runtime/real/machine.ts";
import type { Hosts } from "../../site/host.ts";
import { hostsFile } from "./config-files.ts";
import { type LocalUser, resolveTarget, type SshEntry } from "./target.ts";

export async function describeRoute(
  { runtime, localUser }: { readonly runtime: Runtime; readonly localUser: LocalUser },
  entry: SshEntry,
): ReturnType<Hosts["describeRoute"]> {
  const { name, host, port, through, hasProxyCommand } = await resolveTarget(runtime, localUser, entry);
  const isDirect = through === null && !hasProxyCommand && !isLoopback(host);
  if (parseSubnet(host) !== null)
    return {
      name: null,
      address: host,
      port,
      file: host === name ? null : join(localUser.home, ".ssh", "config"),
      isDirect,
    };
  // A jump host resolves the name itself.
  const address = through === null ? await thisMachine.resolveAddress(host) : null;
  return { name: host, address, port, file: hostsFile, isDirect };
}
