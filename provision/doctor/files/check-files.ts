/** Checks user-specified ZooKeeper and Storm configuration files, and the servers and daemons that they list. */

import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { knownKeys, type StormConf } from "../../../src/storm/conf/index.ts";
import {
  collectFacts,
  findProblems,
  listConfiguredDaemons,
  type Problem,
  queryTransactional,
} from "../../../src/storm/health/index.ts";
import { findTemplateVariable } from "../apache/cause.ts";
import { Attempts } from "../attempts.ts";
import { type Finding, toFinding } from "../finding.ts";
import type { Machine } from "../machine.ts";
import { checkDisk } from "../machine-checks.ts";
import { checkServices } from "../storm/service-checks.ts";
import { gatherServiceFacts } from "../storm/service-facts.ts";
import { checkYamls } from "../storm/yaml-checks.ts";
import { gatherYamlFacts } from "../storm/yaml-facts.ts";
import { checkPeers } from "../zookeeper/peer-checks.ts";
import { findOwnHosts, gatherPeerFacts } from "../zookeeper/peer-facts.ts";
import { checkServers } from "../zookeeper/server-checks.ts";
import { gatherServerFacts, type ServerFacts, type ServerSettings } from "../zookeeper/server-facts.ts";
import { isClusterInUse } from "./cluster-in-use.ts";
import { findFiles } from "./find-files.ts";
import { type FileVerdict, judgeYamlFile, judgeZooFile } from "./judge-files.ts";

export interface CheckedFiles {
  readonly findings: readonly Finding[];
  readonly configurations: readonly string[];
  readonly verdicts: readonly FileVerdict[];
}

/** Checks the files and folders at the absolute `paths`. Throws SL-DOCTOR-NO-FILE. */
export async function checkFiles(runtime: Runtime, machine: Machine, paths: readonly string[]): Promise<CheckedFiles> {
  const { zooConfigs, missingZooConfigs, stormYamls } = await findFiles(runtime, paths);
  const attempts = new Attempts(runtime);
  const judgeAll = async <T>(files: readonly string[], judge: (runtime: Runtime, file: string) => Promise<T>) => {
    const judged = await Promise.all(
      files.map((file) => attempts.to<T | null>(file, null, () => judge(runtime, file))),
    );
    return judged.filter((one) => one !== null);
  };
  const zoos = await judgeAll(zooConfigs, judgeZooFile);
  const yamls = await judgeAll(stormYamls, judgeYamlFile);
  const targets = [
    ...missingZooConfigs.map((file) => ({ file, isSupported: true })),
    ...zoos.flatMap(({ verdict: { file, apache, stormLab }, settings }) =>
      settings === null || apache === "no-clients" ? [] : [{ file, settings, isSupported: stormLab === "accepts" }],
    ),
  ];
  const usable = yamls.flatMap(({ verdict, values }) => (values === null ? [] : [{ file: verdict.file, values }]));
  const [ofServers, ofStorm] = await Promise.all([
    checkZooConfigs(runtime, machine, attempts, targets),
    checkStormYamls(runtime, machine, attempts, usable),
  ]);
  const judged = [...zoos, ...yamls];
  const ofFiles = judged.flatMap(({ findings }) => findings).filter((finding) => !isRepeated(finding, ofServers));
  return {
    findings: [...ofFiles, ...[...ofServers, ...ofStorm].map(softenUnknownHost), ...attempts.findings()],
    configurations: [...zooConfigs, ...missingZooConfigs, ...stormYamls],
    verdicts: judged.map(({ verdict }) => verdict),
  };
}

/**
 * Returns true if the ensemble check reports the same myid problem. Its finding is preferred, because it also gives the
 * correct id.
 */
function isRepeated({ values }: Finding, ofServers: readonly Finding[]): boolean {
  const has = (code: Finding["code"]) => ofServers.some((finding) => finding.code === code);
  if (values.cause === "myid") return has("SL-DOCTOR-MYID-MISSING");
  return values.cause === "myid-unlisted" && has("SL-DOCTOR-MYID");
}

/**
 * Lowers the severity of an unresolvable host name, because the file may be meant for a machine that can resolve it.
 */
function softenUnknownHost(finding: Finding): Finding {
  const isName = ["SL-DOCTOR-NAME", "SL-DOCTOR-ZK-HOST", "SL-DOCTOR-ZK-WILDCARD"].includes(finding.code);
  return isName ? { ...finding, severity: "warning" } : finding;
}

async function checkZooConfigs(
  runtime: Runtime,
  machine: Machine,
  attempts: Attempts,
  targets: readonly { readonly file: string; readonly isSupported: boolean; readonly settings?: ServerSettings }[],
): Promise<Finding[]> {
  const found = await Promise.all(
    targets.map(({ file: configFile, isSupported, settings }) => {
      const start = describeStart(configFile, isSupported);
      return attempts.to(configFile, null, async () => {
        const server = await gatherServerFacts(runtime, { configFile, ownId: null, start }, settings);
        return (await isElsewhere(runtime, server)) ? null : server;
      });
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

/** Describes how to start the server. Apache's command comes first, because the verdict is about Apache's server. */
function describeStart(configFile: string, isSupported: boolean): Text {
  const apache = `zkServer.sh start ${quoteTypedArg(configFile)}`;
  const own = `storm-lab zookeeper --config ${quoteTypedArg(configFile)}`;
  const en = `${apache}   starts Apache's server`;
  const zh = `${apache}   启动 Apache 的服务器`;
  if (!isSupported) return { en, zh };
  return { en: `${en}; ${own}   starts storm-lab's server instead`, zh: `${zh}；${own}   改用 storm-lab 的服务器` };
}

/** Returns true if there is no sign that this ensemble member is meant to run on this machine. */
async function isElsewhere({ fs }: Runtime, { config, ownId, answer }: ServerFacts): Promise<boolean> {
  if (config === null || config.servers.length < 2 || ownId !== null || answer.state !== "absent") return false;
  return (await fs.stat(config.dataDir)) === null;
}

/** Measures the free space for a folder, which need not exist before the server starts. */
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
  files: readonly { readonly file: string; readonly values: StormConf["values"] }[],
): Promise<Finding[]> {
  const found = await Promise.all(
    files.map(({ file, values }) =>
      attempts.to(file, null, () => gatherYamlFacts(runtime, machine, { name: file, file }, omitInvalid(values))),
    ),
  );
  const yamls = found.filter((yaml) => yaml !== null);
  // Files specified together are treated as one cluster. The first valid file provides the daemons' addresses.
  const first = yamls.find(({ conf }) => conf !== null);
  // Do not suggest adding a template variable to /etc/hosts. Such variables are reported separately.
  const ofYamls = checkYamls(yamls.map(({ facts }) => facts)).filter(
    ({ code, values }) => code !== "SL-DOCTOR-NAME" || findTemplateVariable(String(values.host)) === null,
  );
  if (first === undefined || first.conf === null) return ofYamls;
  const { conf, facts } = first;
  const [services, isInUse] = await Promise.all([
    attempts.to(facts.file, null, () => gatherServiceFacts(runtime, conf)),
    attempts.to(facts.file, true, () => isClusterInUse(runtime, machine, conf, facts)),
  ]);
  if (services === null) return ofYamls;
  const clusterOption = `--config ${facts.file}`;
  const isUsable = services.memory.state === "reached" || services.memory.state === "missing";
  const problems = isUsable ? await diagnose(runtime, conf, clusterOption) : [];
  const ofServices = [
    ...checkServices(services, clusterOption),
    ...problems.map((problem) => toFinding(problem, clusterOption, facts.file)),
  ];
  // Nothing is broken if nobody has started the cluster yet.
  const isUnstarted = services.memory.state === "unreachable" && !isInUse;
  return [...ofYamls, ...ofServices.map((one): Finding => (isUnstarted ? { ...one, severity: "warning" } : one))];
}

/** Runs the health diagnosis. Unresponsive ZooKeeper and DRPC servers are left to `checkServices`. */
async function diagnose(runtime: Runtime, conf: StormConf, clusterOption: string): Promise<Problem[]> {
  const facts = await collectFacts(runtime, {
    daemons: listConfiguredDaemons(conf),
    isInside: false,
    clusterOption,
    queryState: (query) => queryTransactional(runtime, conf, query),
  });
  const daemons = facts.daemons.filter(
    ({ role, responds, mode }) => role === "nimbus" || (responds && mode !== "looking"),
  );
  return findProblems({ ...facts, daemons });
}

/**
 * Omits values that Apache Storm accepts but our clients reject. Also omits the obsolete `nimbus.host`, which is
 * reported separately.
 */
function omitInvalid(values: StormConf["values"]): StormConf["values"] {
  const isValid = (key: string, value: unknown) =>
    !Object.hasOwn(knownKeys, key) || knownKeys[key]?.rule.isValid(value);
  return Object.fromEntries(
    Object.entries(values).filter(([key, value]) => key !== "nimbus.host" && isValid(key, value)),
  );
}
