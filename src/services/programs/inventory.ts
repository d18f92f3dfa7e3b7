/** Finds out which Java and which servers a Linux machine has, with a script for any `sh`. This code is pure. */
import { quoteShellArg } from "../../platform/base/index.ts";
import { findPackageSet, installMark } from "../../tools/conda/index.ts";
import { type ApacheSoftware, buildJavaProbeScript, type JavaFacts, parseJavaFacts } from "../../tools/index.ts";
import { type DatabaseService, serverFolders } from "./programs.ts";
import { getPackagesFolder, pinnedMysqlPrefix } from "./user-packages.ts";

export interface Inventory {
  /** Node's name, such as `linux-x64`. */
  readonly system: string;
  readonly java: JavaFacts;
  /** The services for which the machine has a suitable server. */
  readonly servers: readonly DatabaseService[];
}

/** storm-lab's states need this major version. CentOS 7's repositories have 3.2. */
const redisMin = 6;
const processors: Readonly<Record<string, string>> = { x86_64: "x64", aarch64: "arm64" };

/** Prints what `parseInventory` reads. `labHome`: storm-lab's folder there. `software`: what the Java must run. */
export function buildInventoryScript(labHome: string, software: readonly ApacheSoftware[]): string {
  return `${buildJavaProbeScript(software, labHome)}
echo "system $(uname -sm)"
packages=${quoteShellArg(getPackagesFolder(labHome))}
PATH=$PATH:${serverFolders.join(":")}
for folder in "$packages"/* "$packages"/*/bin "$packages"/*/src "$packages"/*/*/bin; do PATH=$folder:$PATH; done
for mark in "$packages"/*/${installMark}; do PATH=\${mark%/*}/bin:$PATH; done
echo "redis $(redis-server --version 2>/dev/null)"
for file in "$packages"/${pinnedMysqlPrefix}*/bin/mysqld; do [ ! -s "$file" ] || echo mysql; done
if [ -x "$(command -v mariadbd)" ] && [ -x "$(command -v mariadb)" ]; then echo mysql; fi`;
}

/** Returns null if the script has not run. An old Redis counts only where no newer one is pinned. */
export function parseInventory(text: string): Inventory | null {
  const [, kernel, processor = ""] = /^system (\S+) (\S+)$/m.exec(text) ?? [];
  if (kernel === undefined) return null;
  const system = `${kernel.toLowerCase()}-${processors[processor] ?? processor}`;
  const redisVersion = Number(/^redis .* v=(\d+)/m.exec(text)?.[1] ?? 0);
  const servers: DatabaseService[] = [];
  if (redisVersion >= (findPackageSet("redis", system) === undefined ? 1 : redisMin)) servers.push("redis");
  if (/^mysql$/m.test(text)) servers.push("mysql");
  return { system, java: parseJavaFacts(text), servers };
}
