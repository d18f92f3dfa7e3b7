/**
 * Hosts must know each other by name; the tutorial writes the names into /etc/hosts. This finds missing names,
 * and adds lines for them. Each added line has a mark, by which it is found and removed again.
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
  /** True means that the logged-in user may write them. */
  readonly mayWrite: boolean;
}

const mark = "# storm-lab";

/**
 * $@: names. Debian writes the machine's own name with 127.0.1.1, which is useless for others.
 * Source of the address: ssh(1).
 */
const probeScript = `
echo "address $(echo "$SSH_CONNECTION" | cut -d ' ' -f 3)"
for address in $(hostname -I 2>/dev/null); do echo "address $address"; done
for name; do
  case $(getent ahosts "$name" | head -n 1) in '' | 127.* | ::1*) echo "lacks $name" ;; esac
done
if [ -w /etc/hosts ] || sudo -n true 2>/dev/null; then echo "writes /etc/hosts"; fi
`;

/** The new lines come first, since the first line with a name counts. The file is changed in place. */
const writeScript = `
text=$(cat; cat /etc/hosts) || exit 1
if [ -w /etc/hosts ]; then printf '%s\\n' "$text" >/etc/hosts; else printf '%s\\n' "$text" | sudo -n tee /etc/hosts >/dev/null; fi
`;

/** Returns an empty list when all hosts know all names. */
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
 * Returns the first address of each host that no other one has. A login through a forwarded port can arrive at the same
 * address on all of them, such as VirtualBox's 10.0.2.15.
 */
function chooseAddresses(hosts: readonly (readonly string[])[]): string[] {
  const isUnique = (address: string) =>
    !/^127\.|^::1$/.test(address) && hosts.filter((addresses) => addresses.includes(address)).length === 1;
  return hosts.map((addresses) => addresses.find(isUnique) ?? addresses[0] ?? "");
}

/** Returns false when the host does not allow it. */
export async function writeNames({ host, lines }: MissingNames): Promise<boolean> {
  return (await host.run(["sh", "-c", writeScript], { input: lines.map((line) => `${line}\n`).join("") })).code === 0;
}

/** Returns whether the logged-in user has this folder or may make it. */
export async function canCreateFolder(host: Host, path: string): Promise<boolean> {
  const script = 'path=$1; while [ ! -e "$path" ]; do path=$(dirname "$path"); done; [ -d "$path" ] && [ -w "$path" ]';
  return (await host.run(["sh", "-c", script, "sh", path])).code === 0;
}
