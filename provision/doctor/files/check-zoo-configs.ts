/** Checks each zoo.cfg, the server that reads it, and the other servers of its ensemble. */
import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { type Runtime, systemFeatures } from "../../../src/runtime/index.ts";
import { judgeZooCfg } from "../apache/zoo-cfg.ts";
import type { Finding } from "../finding.ts";
import { type Installation, readInstallation } from "../hand-built/installation.ts";
import { checkLocal, formatStartCommand } from "../hand-built/local-checks.ts";
import { gatherLocalZooKeeperFacts } from "../hand-built/local-facts.ts";
import { checkDisk } from "../machine-checks.ts";
import { checkMajority, checkPeers } from "../zookeeper/peer-checks.ts";
import { findMachineId, findOwnHosts, gatherPeerFacts } from "../zookeeper/peer-facts.ts";
import { checkServers } from "../zookeeper/server-checks.ts";
import { gatherServerFacts, type ServerFacts } from "../zookeeper/server-facts.ts";
import { type FileContext, type FileResults, hasStarted } from "./file-context.ts";
import { type JudgedFile, judgeZooFile, readText } from "./judge-files.ts";

interface ExaminedFile extends JudgedFile {
  /** Null if the file is unusable, or its server belongs on another machine. */
  readonly server: ServerFacts | null;
  readonly ofInstallation: readonly Finding[];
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
  const isLooking = servers.length === 1 && servers[0]?.answer.state === "looking";
  const ofEnsemble = [...checkPeers(peers, ownHosts), ...(isLooking ? checkMajority(peers, 1) : [])];
  const ofInstallations = examined.flatMap(({ ofInstallation }) => ofInstallation);
  const ofServers = checkServers(servers);
  const ofFiles = examined.flatMap(({ findings }) => findings).filter((finding) => !isRepeated(finding, ofServers));
  const all = [...ofFiles, ...ofServers, ...ofEnsemble, ...ofInstallations];
  return {
    verdicts: examined.map(({ verdict }) => verdict),
    findings: [...all.filter((finding) => !isSymptom(finding, all)), ...(await checkDisks(context, servers))],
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

/**
 * Returns true if the ensemble check reports the same myid problem. Its finding is preferred, because it also gives the
 * correct id.
 */
function isRepeated({ values }: Finding, ofServers: readonly Finding[]): boolean {
  const has = (code: Finding["code"]) => ofServers.some((finding) => finding.code === code);
  if (values.cause === "myid") return has("SL-DOCTOR-MYID-MISSING");
  return values.cause === "myid-unlisted" && has("SL-DOCTOR-MYID");
}

/** Returns true if the finding only says that a server does not work, and another finding says why. */
function isSymptom({ code }: Finding, all: readonly Finding[]): boolean {
  const has = (pattern: RegExp) => all.some((other) => pattern.test(other.code));
  if (code === "SL-DOCTOR-ZK-ABSENT") return has(/-(FAILED|NOT-RUNNING)$/);
  if (code === "SL-DOCTOR-ZK-CONNECTIONS") return has(/-PORT-TAKEN$/);
  return code === "SL-DOCTOR-ZK-DOWN" && has(/-(MYID.*|PORT-TAKEN|ZK-MAJORITY|ZK-ADDRESS)$/);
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

async function checkDisks({ machine }: FileContext, servers: readonly ServerFacts[]): Promise<Finding[]> {
  const disks = servers.map(async ({ config }) => {
    const path = config?.dataDir ?? "/";
    // The folder need not exist before the server starts.
    return { path, freeBytes: (await machine.readFreeBytes(path)) ?? Infinity };
  });
  // Folders on the same disk have the same free space, so each disk is reported once.
  return [...new Map((await Promise.all(disks)).map((disk) => [disk.freeBytes, disk])).values()].flatMap(checkDisk);
}
