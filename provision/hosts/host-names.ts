/**
 * Finds the names that hosts cannot resolve, and adds them to /etc/hosts, as the tutorial does. Each added line has a
 * marker so that it can be removed later.
 */
import type { Host } from "../site/host.ts";

export interface NamedHost {
  readonly host: Host;
  readonly name: string;
}

export interface MissingNames {
  readonly host: Host;
  /** The lines for the host's /etc/hosts. */
  readonly lines: readonly string[];
  /** Whether the SSH user may write /etc/hosts. */
  readonly mayWrite: boolean;
}

const mark = "# storm-lab";

/**
 * Probes the names in $@. Debian maps a machine's own name to 127.0.1.1, which other hosts cannot use. The host's
 * address comes from the SSH session; see ssh(1).
 */
const probeScript = `
echo "address $(echo "$SSH_CONNECTION" | cut -d ' ' -f 3)"
for address in $(hostname -I 2>/dev/null); do echo "address $address"; done
for name; do
  case $(getent ahosts "$name" | head -n 1) in '' | 127.* | ::1*) echo "lacks $name" ;; esac
done
if [ -w /etc/hosts ] || sudo -n true 2>/dev/null; then echo "writes /etc/hosts"; fi
`;

/** Edits /etc/hosts in place. New lines go first, because the first match wins. */
const writeScript = `
text=$(cat; cat /etc/hosts) || exit 1
if [ -w /etc/hosts ]; then printf '%s\\n' "$text" >/etc/hosts; else printf '%s\\n' "$text" | sudo -n tee /etc/hosts >/dev/null; fi
`;

/** Returns the missing /etc/hosts lines of each host that cannot resolve all names. */
export async function findMissingNames(all: readonly NamedHost[]): Promise<MissingNames[]> {
  const names = all.map(({ name }) => name);
  const responses = await Promise.all(
    all.map(async ({ host }) => {
      const { stdout } = await host.run(["sh", "-c", probeScript, "sh", ...names]);
      const getValues = (key: string) =>
        stdout.split("\n").flatMap((line) => (line.startsWith(`${key} `) ? [line.slice(key.length + 1)] : []));
      return {
        host,
        addresses: getValues("address"),
        lacks: getValues("lacks"),
        mayWrite: getValues("writes").length > 0,
      };
    }),
  );
  const chosen = chooseAddresses(responses.map(({ addresses }) => addresses));
  const formatHostsLine = (name: string) => `${chosen[names.indexOf(name)]} ${name} ${mark}`;
  return responses.flatMap(({ host, lacks, mayWrite }) =>
    lacks.length === 0 ? [] : [{ host, lines: lacks.map(formatHostsLine), mayWrite }],
  );
}

/**
 * Returns each host's first unique address. Hosts behind forwarded ports can all share an address, such as VirtualBox's
 * 10.0.2.15.
 */
function chooseAddresses(hosts: readonly (readonly string[])[]): string[] {
  const isUnique = (address: string) =>
    !/^127\.|^::1$/.test(address) && hosts.filter((addresses) => addresses.includes(address)).length === 1;
  return hosts.map((addresses) => addresses.find(isUnique) ?? addresses[0] ?? "");
}

/** Adds the lines to /etc/hosts. Returns false if that is not permitted. */
export async function writeNames({ host, lines }: MissingNames): Promise<boolean> {
  return (await host.run(["sh", "-c", writeScript], { input: lines.map((line) => `${line}\n`).join("") })).code === 0;
}

/** Returns whether the logged-in user has this folder or may make it. */
export async function canCreateFolder(host: Host, path: string): Promise<boolean> {
  const script = 'path=$1; while [ ! -e "$path" ]; do path=$(dirname "$path"); done; [ -d "$path" ] && [ -w "$path" ]';
  return (await host.run(["sh", "-c", script, "sh", path])).code === 0;
}
