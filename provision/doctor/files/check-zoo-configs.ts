/** Checks each zoo.cfg, the server that reads it, and the other servers of its ensemble. */

import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { type Runtime, systemFeatures } from "../../../src/runtime/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { checkResources } from "../../index.ts";
import { judgeZooCfg } from "../apache/zoo-cfg.ts";
import { type Installation, readInstallation } from "../hand-built/installation.ts";
import { checkLocal, formatStartCommand } from "../hand-built/local-checks.ts";
import { gatherLocalZooKeeperFacts } from "../hand-built/local-facts.ts";
import { checkPeers } from "../zookeeper/peer-checks.ts";
import { findMachineId, findOwnHosts, gatherPeerFacts } from "../zookeeper/peer-facts.ts";
import { checkServers, checkServing } from "../zookeeper/server-checks.ts";
import { gatherServerFacts, type ServerFacts } from "../zookeeper/server-facts.ts";
import { type FileContext, type FileResults, hasStarted } from "./file-context.ts";
import { type JudgedFile, judgeZooFile, readText } from "./judge-files.ts";

interface ExaminedFile extends JudgedFile {
  /** Null if the file is unusable, or its server belongs on another machine. */
  readonly server: ServerFacts | null;
  readonly ofInstallation: readonly Problem[];
  readonly isInstalled: boolean;
}

/** Probing a blocked port takes two timeouts, and asking the server a third. */
const limitMs = 10_000;

/** `missing` are the paths at which a zoo.cfg is expected. */
export async function checkZooConfigs(
  context: FileContext,
  files: readonly string[],
  missing: readonly string[],
): Promise<FileResults> {
  const { runtime, machine, attempts } = context;
  const isAlone = files.length === 1;
  const examining = files.map((file) => attempts.to(file, null, () => examineFile(context, file, isAlone), limitMs));
  const examined = (await Promise.all(examining)).filter((one) => one !== null);
  const absent = missing.map((configFile) => gatherServerFacts(runtime, { configFile, ownId: null, start: "" }));
  const servers = [...(await Promise.all(absent)), ...examined.flatMap(({ server }) => server ?? [])];
  const peers = await attempts.to("server.N", [], () => gatherPeerFacts(runtime, machine, servers), limitMs);
  const ownHosts = await attempts.to("server.N", [], () => findOwnHosts(machine, servers));
  const findings = [
    ...examined.flatMap(({ findings }) => findings),
    ...checkServers(servers),
    ...checkServing(servers, peers),
    ...checkPeers(peers, ownHosts),
    ...examined.flatMap(({ ofInstallation }) => ofInstallation),
    ...(await checkDisks(context, servers)),
  ];
  return {
    verdicts: examined.map(({ verdict }) => verdict),
    findings: findings.map((finding) => ({ ...finding, subject: { role: "zookeeper" } })),
    probes: peers.flatMap(({ election, quorum }) => [election, quorum]),
    isInUse: examined.some(({ isInstalled }) => isInstalled),
  };
}

/** `isAlone` means that no other zoo.cfg is checked, so this one is not a copy from another machine. */
async function examineFile(context: FileContext, configFile: string, isAlone: boolean): Promise<ExaminedFile> {
  const { runtime, machine, daemons } = context;
  const installation = await readInstallation(runtime, "zookeeper", configFile, daemons);
  const isInstalled = installation.version !== null;
  const { settings } = judgeZooCfg(await readText(runtime, configFile), systemFeatures.hasDrives, installation.version);
  const found = settings && (await gatherServerFacts(runtime, { configFile, ownId: null, start: "" }, settings));
  const isLive = found !== null && !["absent", "silent", "closed"].includes(found.answer.state);
  const version = installation.version ?? found?.answer.version ?? null;
  const isRunning = hasStarted(runtime, installation, "zookeeper");
  const { verdict, findings } = await judgeZooFile(runtime, configFile, { version, isInstalled, isRunning, isLive });
  const machineId = found !== null && isAlone ? await findMachineId(machine, found) : null;
  const server = found && { ...found, machineId, start: describeStart(installation, verdict.stormLab === "accepts") };
  const isOwn =
    server !== null && verdict.apache !== "no-clients" && (isInstalled || !(await isElsewhere(runtime, server)));
  const local = isInstalled ? await gatherLocalZooKeeperFacts(runtime, machine, installation, settings, isLive) : null;
  return {
    verdict,
    findings,
    server: isOwn ? server : null,
    ofInstallation: local ? checkLocal(local) : [],
    isInstalled,
  };
}

/** Describes how to start the server. Apache's command comes first, because the verdict is about Apache's server. */
function describeStart(installation: Installation, isSupported: boolean): string | Text {
  if (installation.version !== null) return formatStartCommand(installation, "zookeeper");
  const { configFile } = installation;
  const apache = `zkServer.sh start ${quoteTypedArg(configFile)}`;
  const own = `storm-lab zookeeper --config ${quoteTypedArg(configFile)}`;
  const en = `run \`${apache}\` to start Apache's server`;
  const zh = `运行 \`${apache}\` 启动 Apache 的服务器`;
  if (!isSupported) return { en, zh };
  return {
    en: `${en}, or \`${own}\` to start storm-lab's server instead`,
    zh: `${zh}，或运行 \`${own}\` 改用 storm-lab 的服务器`,
  };
}

/** Returns true if there is no sign that this ensemble member is meant to run on this machine. */
async function isElsewhere({ fs }: Runtime, { config, ownId, answer }: ServerFacts): Promise<boolean> {
  if (config === null || config.servers.length < 2 || ownId !== null || answer.state !== "absent") return false;
  return (await fs.stat(config.dataDir)) === null;
}

async function checkDisks({ machine }: FileContext, servers: readonly ServerFacts[]): Promise<Problem[]> {
  const disks = servers.map(async ({ config }) => {
    const home = config?.dataDir ?? "/";
    return checkResources({ home, freeBytes: await machine.readFreeBytes(home) });
  });
  return (await Promise.all(disks)).flat();
}
