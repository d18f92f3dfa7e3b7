/** Provides the files that make a test host look like CentOS 7. They are built once, and kept between runs. */
import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { createWriteStream, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { must } from "../../../src/platform/base/index.ts";
import { createRealRuntime } from "../../../src/runtime/index.ts";
import { downloadPackages, findPackageSet, getPackagePath } from "../../../src/software/conda/index.ts";
import { decompressPackage } from "../../../src/software/conda/package-archive.ts";
import { createAtomically } from "../../../src/software/index.ts";
import { sharedLabHome } from "../../kit/conda.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";
import packages from "./packages.json" with { type: "json" };

/** The JDK 8 on such a host. */
export const oldJavaHome = "/usr/local/jdk1.8.0";

/** Returns the folder for boot-host.sh. The first call downloads 115 MB, and needs gcc. */
export async function prepareOldSystem(): Promise<string> {
  const inputs = ["build.sh", "old-kernel.c", "packages.json"].map((name) => join(import.meta.dirname, name));
  // Rebuild when this machine's sshd changes, because the folder has a copy of it that needs matching libraries.
  const digest = hash("sha256", Buffer.concat([...inputs, "/usr/sbin/sshd"].map((path) => readFileSync(path))));
  const folder = join(sharedLabHome, `old-system-${digest.slice(0, 12)}`);
  if (existsSync(folder)) return folder;
  const runtime = createRealRuntime({ name: "test", self: { command: [process.execPath] }, level: "error" });
  const set = must(findPackageSet("libraries", "linux-x64"), "a set");
  await downloadPackages(runtime, sharedLabHome, [{ ...set, packages: Object.values(packages) }]);
  await using unpacked = await createTemporaryDirectory();
  for (const [name, one] of Object.entries(packages)) {
    const archive = unpacked.join("package.tar");
    await pipeline(decompressPackage(runtime, getPackagePath(sharedLabHome, one)), createWriteStream(archive));
    mkdirSync(unpacked.join(name));
    execFileSync("tar", ["-xof", archive, "-C", unpacked.join(name)]);
  }
  await createAtomically(runtime, folder, async (partial) => {
    execFileSync("bash", [join(import.meta.dirname, "build.sh"), unpacked.path, partial]);
  });
  return folder;
}
