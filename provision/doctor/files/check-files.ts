/** Checks configurations of any ZooKeeper and Storm that the user names, and the servers and daemons in them. */
import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { Attempts } from "../attempts.ts";
import type { Finding } from "../finding.ts";
import type { Machine } from "../machine.ts";
import { checkDisk } from "../machine-checks.ts";
import { checkServices } from "../storm/service-checks.ts";
import { gatherServiceFacts } from "../storm/service-facts.ts";
import { checkYamls } from "../storm/yaml-checks.ts";
import { readYaml } from "../storm/yaml-facts.ts";
import { checkPeers } from "../zookeeper/peer-checks.ts";
import { findOwnHosts, gatherPeerFacts } from "../zookeeper/peer-facts.ts";
import { checkServers } from "../zookeeper/server-checks.ts";
import { gatherServerFacts } from "../zookeeper/server-facts.ts";
import { findFiles } from "./find-files.ts";

/** `paths` are absolute paths of files and folders. Throws SL-DOCTOR-NO-FILE. */
export async function checkFiles(
  runtime: Runtime,
  machine: Machine,
  paths: readonly string[],
): Promise<{ readonly findings: readonly Finding[]; readonly configurations: readonly string[] }> {
  const { zooConfigs, stormYamls } = await findFiles(runtime, paths);
  const attempts = new Attempts(runtime);
  const [ofServers, ofStorm] = await Promise.all([
    checkZooConfigs(runtime, machine, attempts, zooConfigs),
    checkStormYamls(runtime, machine, attempts, stormYamls),
  ]);
  const findings = [...ofServers, ...ofStorm, ...attempts.findings()];
  return { findings, configurations: [...zooConfigs, ...stormYamls] };
}

async function checkZooConfigs(
  runtime: Runtime,
  machine: Machine,
  attempts: Attempts,
  files: readonly string[],
): Promise<Finding[]> {
  const found = await Promise.all(
    files.map((configFile) => {
      const start = `storm-lab zookeeper --config ${quoteTypedArg(configFile)}`;
      return attempts.to(configFile, null, () => gatherServerFacts(runtime, { configFile, ownId: null, start }));
    }),
  );
  const servers = found.filter((server) => server !== null);
  const peers = await attempts.to("server.N", [], () => gatherPeerFacts(runtime, machine, servers));
  const ownHosts = await attempts.to("server.N", [], () => findOwnHosts(machine, servers));
  const disks = await Promise.all(servers.map(({ config }) => measureDisk(machine, config?.dataDir ?? "/")));
  // Folders on the same disk have the same free space, so each disk is reported once.
  const fullest = new Map(disks.map((disk) => [disk.freeBytes, disk]));
  return [...checkServers(servers), ...checkPeers(peers, ownHosts), ...[...fullest.values()].flatMap(checkDisk)];
}

/** If the folder does not exist yet, the server will make it when it starts. */
async function measureDisk(
  machine: Machine,
  path: string,
): Promise<{ readonly path: string; readonly freeBytes: number }> {
  return { path, freeBytes: (await machine.readFreeBytes(path)) ?? Infinity };
}

async function checkStormYamls(
  runtime: Runtime,
  machine: Machine,
  attempts: Attempts,
  files: readonly string[],
): Promise<Finding[]> {
  const yamls = await Promise.all(files.map((file) => readYaml(runtime, machine, { name: file, file })));
  // Files that the user names together belong to one cluster. The first usable one tells where the daemons are.
  const first = yamls.find(({ conf }) => conf !== null);
  const conf = first?.conf ?? null;
  const services =
    conf === null ? null : await attempts.to(files[0] ?? "", null, () => gatherServiceFacts(runtime, conf));
  const reach = { option: `--config ${first?.facts.file}`, isOurs: false };
  return [...checkYamls(yamls.map(({ facts }) => facts)), ...(services === null ? [] : checkServices(services, reach))];
}
