/** Checks whether machines can host a cluster. An error blocks `up`; a warning does not. This code is pure. */

import { isStormLabError, type StormLabError } from "../../src/platform/base/index.ts";
import type { ProgramTarget } from "../../src/software/index.ts";
import type { Problem } from "../../src/storm/health/index.ts";
import type { HostFacts, HostInspection, HostSystem } from "../index.ts";
import { error, mergeHosts } from "./finding.ts";
import { checkLibraries, checkMachine } from "./machine-checks.ts";
import { checkHostDisk } from "./network-disk.ts";

/** glibc 2.28 refuses to start on an older Linux. */
const kernelMin = "3.2";
const rebuild = {
  en: "the build could not download the libraries for older systems; run `npm run build:binary` in the source tree to retry",
  zh: "构建时没能下载旧系统所需的库；请在 storm-lab 的源码目录中运行 `npm run build:binary`，以重新下载",
};

/** Checks the hosts that have responded. `program` is null if their executable has not been built yet. */
export function checkHosts(inspections: readonly HostInspection[], program: ProgramTarget | null): Problem[] {
  const problems = inspections.flatMap((inspection) => {
    const { host, address, found } = inspection;
    if (isStormLabError(found)) return [];
    const own = inspections.some((other) => other !== inspection && other.address === address)
      ? [error("SL-DOCTOR-HOST-SHARED", { address }, "cluster.yaml")]
      : checkHost(inspection, found, program);
    return own.map((problem) => ({ ...problem, on: host }));
  });
  return mergeHosts(problems);
}

export function reportUnreached(host: string, { messages: { what, why, hint } }: StormLabError): Problem {
  return {
    ...error("SL-DOCTOR-UNREACHED", { nodes: host, error: what, reason: why }, host, hint),
    severity: "unknown",
  };
}

/** Returns why the program cannot run on such a machine. */
export function checkHostSystem(facts: HostSystem, program: ProgramTarget | null): Problem[] {
  const { kernel, release, processor } = facts;
  if (!isSupported(facts, program))
    return [
      error("SL-DOCTOR-HOST-SYSTEM", { kernel, processor, wanted: listProcessors(program).join(", ") }, "uname -s -m"),
    ];
  if (release !== null && release.localeCompare(kernelMin, "en", { numeric: true }) < 0)
    return [error("SL-DOCTOR-HOST-KERNEL", { release, needed: kernelMin }, "uname -r")];
  return program === null || program.hasLibraries ? [] : checkLibraries(facts, rebuild);
}

function listProcessors(program: ProgramTarget | null): string[] {
  return program === null ? ["x86_64", "aarch64"] : [program.processor];
}

function isSupported({ kernel, processor }: HostSystem, program: ProgramTarget | null): boolean {
  return kernel === "Linux" && listProcessors(program).includes(processor);
}

function checkHost(inspection: HostInspection, facts: HostFacts, program: ProgramTarget | null): Problem[] {
  const { home, needs } = inspection;
  // The other facts of an unsupported system mean nothing.
  if (!isSupported(facts, program)) return checkHostSystem(facts, program);
  return [
    ...checkHostSystem(facts, program),
    // A running node has taken its memory already.
    ...checkMachine({ ...facts, home, ...(facts.runsOurs && { availableBytes: null }) }, needs),
    ...checkHostDisk(home, facts.fileSystem, facts.user),
    ...checkOwnAddress(inspection, facts),
  ];
}

/** Host names are checked by the diagnosis. This finds an address in cluster.yaml on which the host cannot listen. */
function checkOwnAddress({ address: name }: HostInspection, { ownAddress: address, isForeign }: HostFacts): Problem[] {
  if (address === null) return [];
  if (/^127\.|^::1$/.test(address)) return [error("SL-DOCTOR-HOST-LOOPBACK", { name, address }, "cluster.yaml")];
  return isForeign ? [error("SL-DOCTOR-HOST-FOREIGN", { name, address }, "ip address")] : [];
}
