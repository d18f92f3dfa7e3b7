/** Checks a zoo.cfg or storm.yaml against Apache's rules, this machine's setup, and storm-lab's own limits. */

import { decodeDamagedText, isStormLabError, type StormLabError } from "../../../src/platform/base/index.ts";
import { fillStoredText } from "../../../src/platform/i18n/index.ts";
import {
  getHomeFolder,
  ignoreDenied,
  isLoopback,
  listFolderIfExists,
  type Runtime,
  systemFeatures,
} from "../../../src/runtime/index.ts";
import { zooKeeperSupports } from "../../../src/storm/client/index.ts";
import { parseStormYaml } from "../../../src/storm/conf/index.ts";
import type { Problem } from "../../../src/storm/health/index.ts";
import { loadZooKeeperServer } from "../../../src/zookeeper/index.ts";
import { type Cause, createCause, decideStartOutcome, type StartOutcome } from "../apache/cause.ts";
import { judgeStormYaml } from "../apache/storm-yaml.ts";
import { type JudgedZooCfg, judgeZooCfg } from "../apache/zoo-cfg.ts";
import { isLong } from "../apache/zoo-servers.ts";
import { readTail } from "../file-tail.ts";
import { error, reportThrown, warning } from "../finding.ts";
import { causeTexts } from "../texts/cause-texts.ts";

export interface FileVerdict {
  readonly file: string;
  readonly kind: "zoo.cfg" | "storm.yaml";
  /** The version of Apache's program that is installed or running. Null means that the newest one is assumed. */
  readonly version: string | null;
  /** How Apache's ZooKeeper or nimbus would handle the file. */
  readonly apache: StartOutcome;
  /** Whether storm-lab's own daemons accept the file. */
  readonly stormLab: "accepts" | "refuses";
  readonly causes: readonly Cause[];
}

export interface JudgedFile {
  readonly verdict: FileVerdict;
  readonly findings: readonly Problem[];
}

/** What is known about the program that reads a file. */
export interface Reader {
  readonly version: string | null;
  /** True if Apache's program is installed around the file, so that its folders are checked for real. */
  readonly isInstalled: boolean;
  /** True if a server is known to run with the file as it is now, which disproves any rule that says it cannot. */
  readonly isRunning: boolean;
  /** True if the cluster responds, so that the usual preconditions need no mention. */
  readonly isLive: boolean;
}

/** Doesn't detect the encoding, because Apache's programs don't either. */
export async function readText({ fs }: Runtime, file: string): Promise<string> {
  return Buffer.from(await fs.readFile(file)).toString("utf8");
}

export async function judgeZooFile(
  runtime: Runtime,
  file: string,
  reader: Reader,
): Promise<JudgedFile & Pick<JudgedZooCfg, "settings">> {
  const { causes, settings } = judgeZooCfg(await readText(runtime, file), systemFeatures.hasDrives, reader.version);
  const ofMachine = settings === null ? [] : await checkDataFolders(runtime, settings, reader);
  const { readZooConfig } = await loadZooKeeperServer();
  const refusal = await catchRefusal(() => readZooConfig(runtime, file));
  const hasPathCause = causes.some(({ id }) => id === "windows-path" || id === "single-backslash");
  const isReported = refusal?.code === "SL-ZK-CONFIG-WINDOWS-PATH" && hasPathCause;
  const refusals = refusal === null ? [] : [{ error: refusal, isReported }];
  return { ...toJudgedFile(file, "zoo.cfg", [...causes, ...ofMachine], refusals, reader), settings };
}

export async function judgeYamlFile(runtime: Runtime, file: string, reader: Reader): Promise<JudgedFile> {
  const text = await readText(runtime, file);
  const { causes, values } = judgeStormYaml(text, reader.version);
  const all = [...causes];
  if (!reader.isLive && !reader.isInstalled) {
    all.push(...(await checkFolder(runtime, "storm.local.dir", String(values?.["storm.local.dir"]))));
    const hosts = [values?.["storm.zookeeper.servers"] ?? "localhost"].flat().map(String);
    if (!hosts.some((host) => host === "localhost" || isLoopback(host)))
      all.push(createCause("depends", "zookeeper-hosts", null, { value: hosts.join(", ") }));
  }
  return toJudgedFile(
    file,
    "storm.yaml",
    all,
    listYamlRefusals(decodeDamagedText(await runtime.fs.readFile(file)), file),
    reader,
  );
}

/** Why storm-lab's daemons reject a file. `isReported` means that another finding already covers the same line. */
interface Refusal {
  readonly error: StormLabError;
  readonly isReported: boolean;
}

function listYamlRefusals(text: string, file: string): Refusal[] {
  try {
    const { refusals } = parseStormYaml(text, file);
    return Object.entries(refusals).map(([key, error]) => ({ error, isReported: key === "nimbus.host" }));
  } catch (cause) {
    if (isStormLabError(cause)) return [{ error: cause, isReported: false }];
    throw cause;
  }
}

async function catchRefusal(read: () => Promise<unknown>): Promise<StormLabError | null> {
  try {
    await read();
    return null;
  } catch (cause) {
    if (isStormLabError(cause)) return cause;
    throw cause;
  }
}

/** Reports a missing folder that the daemon may lack permission to create: one outside the user's home and /tmp. */
async function checkFolder({ fs }: Runtime, key: string, value: string): Promise<Cause[]> {
  const isForeign = value.startsWith("/") && ![getHomeFolder(), "/tmp"].some((own) => value.startsWith(`${own}/`));
  if (!isForeign || (await fs.stat(value).catch((error: unknown) => ignoreDenied(error, null)))?.kind === "directory")
    return [];
  return [createCause("depends", "folder", null, { key, value })];
}

async function checkDataFolders(
  runtime: Runtime,
  settings: NonNullable<JudgedZooCfg["settings"]>,
  { version, isInstalled, isLive }: Reader,
): Promise<Cause[]> {
  const { dataDir, dataLogDir } = settings;
  const causes = isInstalled ? [] : await checkFolder(runtime, "dataDir", dataDir);
  if (!isInstalled && dataLogDir !== dataDir) causes.push(...(await checkFolder(runtime, "dataLogDir", dataLogDir)));
  causes.push(...checkMyId(settings, await readTail(runtime, `${dataDir}/myid`)));
  const has = async (folder: string, prefix: string) =>
    (await listFolderIfExists(runtime.fs, `${folder}/version-2`)).some((name) => name.startsWith(prefix));
  const needsSnapshot = !isLive && !settings.trustsEmptySnapshot && zooKeeperSupports(version ?? "", "snapshotCheck");
  if (needsSnapshot && (await has(dataLogDir, "log.")) && !(await has(dataDir, "snapshot.")))
    causes.push(createCause("fails", "no-snapshot", null, { folder: `${dataDir}/version-2` }));
  return causes;
}

/** Checks myid. A standalone server does not need the file, but reads it if it exists. */
function checkMyId(settings: NonNullable<JudgedZooCfg["settings"]>, text: string | null): Cause[] {
  const { dataDir, isEnsemble, servers, clientPort } = settings;
  const file = `${dataDir}/myid`;
  if (text === null) return isEnsemble ? [createCause("depends", "myid", null, { file })] : [];
  const [id = ""] = text.split(/[\r\n]/);
  if (!isLong(id)) return [createCause("fails", "myid-text", null, { file, value: JSON.stringify(id.slice(0, 40)) })];
  const own = servers.get(Number(id));
  if (own === undefined)
    return isEnsemble && servers.size > 0 ? [createCause("fails", "myid-unlisted", null, { file, value: id })] : [];
  if (clientPort === null || own.client === null || own.client.port === clientPort) return [];
  return [createCause("fails", "client-ports", null, { value: clientPort, id, port: own.client.port })];
}

function toJudgedFile(
  file: string,
  kind: FileVerdict["kind"],
  predicted: readonly Cause[],
  refusals: readonly Refusal[],
  { version, isInstalled, isRunning }: Reader,
): JudgedFile {
  // A running server has read myid, but that file may have changed since.
  const isDisproved = ({ effect, id }: Cause) =>
    isRunning && (effect === "fails" || effect === "depends") && !id.startsWith("myid");
  const causes = predicted.filter((cause) => !isDisproved(cause));
  const apache = decideStartOutcome(causes);
  const findings = causes.map((cause) => reportCause(file, kind, cause));
  const isExplained = causes.some(
    ({ effect, id }) => effect === "fails" || effect === "no-clients" || id === "template-host",
  );
  const refusal = refusals.find(({ isReported }) => !isReported);
  if (refusal !== undefined && !isExplained && !isInstalled) {
    findings.push({ ...reportThrown("SL-DOCTOR-FILE-UNSUPPORTED", refusal.error, file), severity: "warning" });
  }
  return {
    verdict: { file, kind, version, apache, stormLab: refusals.length === 0 ? "accepts" : "refuses", causes },
    findings,
  };
}

function reportCause(file: string, kind: FileVerdict["kind"], { id, effect, line, values }: Cause): Problem {
  const fill = (part: "what" | "hint") => fillStoredText(causeTexts[id][part], values);
  const parts = [{ problem: fill("what"), cause: id }, line === null ? file : `${file}:${line}`, fill("hint")] as const;
  if (effect === "depends") return warning("SL-DOCTOR-FILE-DEPENDS", ...parts);
  if (effect === "mistake") return warning("SL-DOCTOR-FILE-MISTAKE", ...parts);
  if (effect === "no-clients") return error("SL-DOCTOR-ZK-CLIENT-PORT", ...parts);
  return error(kind === "zoo.cfg" ? "SL-DOCTOR-ZOO-CFG-BROKEN" : "SL-DOCTOR-YAML-BROKEN", ...parts);
}
