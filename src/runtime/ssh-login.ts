/** Detects that the user has logged in by SSH, and so sits at another computer. This code is pure. */
import { isLoopback, normalizeAddress } from "./addresses.ts";

export interface SshLogin {
  /** The address that the login comes from, as this machine sees it. */
  readonly clientAddress: string;
  /** The address of this machine at which the login arrived. */
  readonly serverAddress: string;
  /** True if the addresses show that the browser cannot use `serverAddress`. False does not prove that it can. */
  readonly needsTunnel: boolean;
}

/** A guest in the NAT mode of VirtualBox or QEMU sees its host at this address. Only forwarded ports lead in. */
const natHostAddress = "10.0.2.2";

/** Returns null outside an SSH login. Source: SSH_CONNECTION in ssh(1). */
export function findSshLogin(environment: Readonly<Record<string, string | undefined>>): SshLogin | null {
  const [, client, server] = /^(\S*[.:]\S+) \d+ (\S*[.:]\S+) \d+$/.exec(environment.SSH_CONNECTION ?? "") ?? [];
  if (client === undefined || server === undefined) return null;
  const clientAddress = normalizeAddress(client);
  const serverAddress = normalizeAddress(server);
  const isRelayed = isLoopback(clientAddress) || clientAddress === natHostAddress;
  // A link-local IPv6 address needs a zone, which a URL cannot have.
  return { clientAddress, serverAddress, needsTunnel: isRelayed || serverAddress.startsWith("fe80:") };
}
