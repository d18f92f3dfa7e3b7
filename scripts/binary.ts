/**
 * `npm run build:binary [-- --for SYSTEM]` packs the built program with Node into one file of dist/, which needs
 * neither Node nor npm. Each system can build the files of all systems. The same sources give the same bytes.
 */
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { executableNames, getPackageFolder, thisSystem } from "../src/runtime/index.ts";
import { hasLibraries, parseExecutableHeader } from "../src/software/index.ts";
import type { Architecture } from "./binary/libraries.ts";
import { buildForLinux, buildForMac, buildForWindows } from "./binary/systems.ts";
import { withFolder } from "./binary/tools.ts";

const { values } = parseArgs({
  options: {
    for: { type: "string", default: thisSystem },
    output: { type: "string" },
    progress: { type: "boolean", default: false },
  },
});
const name = executableNames[values.for];
if (name === undefined) {
  process.stderr.write(`--for ${values.for}: choose one of ${Object.keys(executableNames).join(", ")}\n`);
  process.exit(2);
}
await withFolder(async (work) => {
  const bytes = await buildFile(work);
  if (bytes === null) return;
  const target = values.output ?? `${getPackageFolder()}/dist/${name}`;
  // Write a new file, so that processes running from the old one are unaffected.
  const partial = `${target}.${process.pid}`;
  try {
    writeFileSync(partial, bytes, { mode: 0o755 });
    renameSync(partial, target);
  } finally {
    rmSync(partial, { force: true });
  }
  const untried = values.for === thisSystem ? "" : `; it was not run: this machine is ${thisSystem}`;
  process.stdout.write(`${target}  ${Math.ceil(bytes.length / 1_000_000)} MB${untried}\n`);
});

async function buildFile(work: string): Promise<Buffer | null> {
  const [platform, arch] = values.for.split("-") as [string, Architecture];
  const linux = await buildForLinux(work, platform === "linux" ? arch : "x64", values.progress);
  if (platform === "linux") return linux.bytes;
  // `up` rebuilds a file for Linux that lacks its libraries, but nothing can repair the copy inside another file.
  if (!hasLibraries(parseExecutableHeader(linux.bytes)?.files ?? [])) {
    process.stderr.write(`${name} needs these libraries, for its nodes\n`);
    process.exitCode = 1;
    return null;
  }
  return platform === "win32" ? buildForWindows(work, linux) : buildForMac(work, arch, linux);
}
