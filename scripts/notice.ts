/** Makes NOTICE from package.json and the lockfile. `npm run docs` writes it. */
import { readFileSync } from "node:fs";
import packageFile from "../package.json" with { type: "json" };
import { carriedPackages, pagePackages, replacedPackages } from "./bundled-packages.ts";

/** Notes on packages, beyond what the lockfile records. */
const remarks: Readonly<Record<string, string>> = {
  zeromq: "It carries libzmq, whose source is at https://github.com/zeromq/libzmq.",
};
/** These packages name their licence only in a file, or in a form that npm no longer reads. */
const unlistedLicences: Readonly<Record<string, string>> = { "node-zookeeper-client": "MIT", ssh2: "MIT" };

export function renderNotice(): string {
  const { dependencies, optionalDependencies } = packageFile;
  // Node itself comes as one package for each system.
  const optional = Object.keys(optionalDependencies).filter((name) => !name.startsWith("node-"));
  return `storm-lab

Apache Storm, Storm, Apache ZooKeeper and ZooKeeper are trademarks of The Apache Software Foundation. This project is
not affiliated with it; it speaks the protocols and file formats of both, and contains no code of either.

npm installs these packages beside the program, with the packages that they need. Each has its licence in its folder.

${listPackages([...Object.keys(dependencies), ...optional])}
- Node.js (MIT, and the licences of what it carries)

Only the build runs these packages. None of their code is in the program.

${listPackages(replacedPackages)}

These packages are inside of dist/, with the packages that they need. dist/LICENSES has their licences.

${listPackages([...carriedPackages, ...pagePackages])}

The single executable also carries glibc (LGPL-2.1-or-later), and libstdc++ and libgcc (GPL-3.0 with the GCC Runtime
Library Exception), as separate, unchanged files. Whoever distributes that executable must also offer their sources.
`;
}

function listPackages(names: readonly string[]): string {
  const lockfile = readFileSync(new URL("../package-lock.json", import.meta.url), "utf8");
  const entries = (JSON.parse(lockfile) as { packages: Record<string, { license?: string }> }).packages;
  const formatLine = (name: string) => {
    const licence = entries[`node_modules/${name}`]?.license ?? unlistedLicences[name];
    if (licence === undefined) throw new Error(`the lockfile names no licence of ${name}; add it to scripts/notice.ts`);
    return `- ${name} (${licence})${name in remarks ? `. ${remarks[name]}` : ""}`;
  };
  return names.toSorted().map(formatLine).join("\n");
}
