/** Looks whether the services and files that a program needs are there, and says so. */
import { type Service, servicePorts, serviceTitles } from "../../../platform/base/index.ts";
import { dirname } from "../../../platform/base/paths.ts";
import type { Text } from "../../../platform/i18n/index.ts";
import { isLoopback, type Runtime, systemFeatures, withTimeout } from "../../../runtime/index.ts";
import { findNamesake } from "../failure/namesake.ts";
import { SourceTree } from "../sources/source-tree.ts";
import { type Address, type FileNeed, formatAddress, getProvider, type Needs, type ServiceNeed } from "./find-needs.ts";

export interface NeedLine {
  readonly text: Text;
  readonly isMet: boolean;
}

export interface NeedsReport {
  readonly lines: readonly NeedLine[];
  /** The services of which no address answers. */
  readonly missing: readonly Service[];
  /** The missing ones, and those whose address is unknown. */
  readonly wanted: readonly Service[];
  /** True if the program names the Kafka of this machine. */
  readonly isKafkaHere: boolean;
  /** The project's files with SQL, as absolute paths, if the program uses MySQL. */
  readonly sqlFiles: readonly string[];
}

/** A server in the same building answers sooner. All addresses are tried at once. */
const connectMs = 1000;
const addressesMax = 12;
const sqlFilesMax = 3;
const titles = { ...serviceTitles, zookeeper: "ZooKeeper" };

/** The addresses of `provided` services are not contacted. `folder`: that of the project; null if there is none. */
export async function checkNeeds(
  runtime: Runtime,
  needs: Needs,
  provided: readonly Service[],
  folder: string | null,
): Promise<NeedsReport> {
  const hasKafka = needs.services.some(({ service }) => service === "kafka");
  const hasMysql = needs.services.some(({ service }) => service === "mysql");
  const isKnown = (provider: Service) =>
    needs.services.some(({ service, addresses }) => getProvider(service) === provider && addresses.length > 0);
  const open = needs.services
    .filter(({ service }) => !provided.includes(getProvider(service)))
    // Kafka's old clients know only the address of ZooKeeper.
    .filter(({ service, addresses }) => addresses.length > 0 || !isKnown(getProvider(service)));
  const probed = await Promise.all(
    open.map(async (need) => ({ ...need, isMet: await isAnyListening(runtime, need.addresses) })),
  );
  const files = await Promise.all(needs.files.map((file) => checkFile(runtime, file, folder)));
  const providers = [...new Set(probed.map(({ service }) => getProvider(service)))];
  const wanted = providers.filter(
    (each) => !probed.some(({ service, isMet }) => isMet && getProvider(service) === each),
  );
  return {
    lines: [
      ...probed.map((need) => ({ text: describeService(need, need.isMet, hasKafka), isMet: need.isMet })),
      ...[...files.filter((text) => text !== null), ...needs.others.map(describeOther)].map((text) => ({
        text,
        isMet: false,
      })),
    ],
    missing: wanted.filter(isKnown),
    wanted,
    isKafkaHere: needs.services.some(
      ({ service, addresses }) =>
        getProvider(service) === "kafka" &&
        addresses.some(({ host, port }) => isLoopback(host) && port === servicePorts[service]),
    ),
    sqlFiles: hasMysql && folder !== null ? await listSqlFiles(runtime, folder) : [],
  };
}

async function listSqlFiles({ fs }: Runtime, folder: string): Promise<string[]> {
  const paths = await new SourceTree(fs).listBelow(folder);
  return paths.filter((path) => path.endsWith(".sql")).slice(0, sqlFilesMax);
}

async function isAnyListening({ net, timers }: Runtime, addresses: readonly Address[]): Promise<boolean> {
  const attempts = addresses.slice(0, addressesMax).map(async (address) => {
    const socket = await net.connect({ ...address, timeoutMs: connectMs });
    socket.handle({ data: () => {}, close: () => {} });
    socket.destroy();
  });
  const answer = Promise.any(attempts).then(
    () => true,
    () => false,
  );
  // The search for a name may take longer than the attempt to connect.
  return withTimeout(timers, connectMs, answer, () => false);
}

function describeService({ service, addresses }: ServiceNeed, isMet: boolean, hasKafka: boolean): Text {
  const title = titles[service];
  const name =
    service === "zookeeper" && hasKafka
      ? { en: `Kafka's ${title}`, zh: `Kafka 的 ${title}` }
      : { en: title, zh: title };
  const list = addresses.map(formatAddress).join(", ");
  if (list === "")
    return {
      en: `The program uses ${name.en}, at an address that storm-lab has not found in it.`,
      zh: `程序用到了 ${name.zh}，但 storm-lab 没有在其中找到它的地址。`,
    };
  return {
    en: `The program needs ${name.en} at ${list}. ${isMet ? "It is there." : "Nothing answers there."}`,
    zh: `程序需要 ${list} 上的 ${name.zh}。${isMet ? "它可以连上。" : "那里没有响应。"}`,
  };
}

function describeOther(name: string): Text {
  return {
    en: `The program uses ${name}, which storm-lab does not provide.`,
    zh: `程序用到了 ${name}，storm-lab 不提供它。`,
  };
}

/** Returns null if nothing is known to be wrong. */
async function checkFile({ fs }: Runtime, { path, use, site }: FileNeed, folder: string | null): Promise<Text | null> {
  const slashed = systemFeatures.hasDrives || use === "writes" ? path.replaceAll("\\", "/") : path;
  // Best effort: the program cannot use a path that cannot be looked at, whatever the reason is.
  if ((await fs.stat(use === "writes" ? dirname(slashed) : slashed).catch(() => null)) !== null) return null;
  // Elsewhere, a path of Windows with backslashes is the name of one file in the working folder.
  if (use === "writes" && !systemFeatures.hasDrives && !path.includes("/")) return null;
  if (use === "writes")
    return {
      en: `${site} writes ${path}, but its folder is not there.`,
      zh: `${site} 要写入 ${path}，但它所在的文件夹不存在。`,
    };
  const namesake = folder === null ? undefined : await findNamesake(fs, folder, path);
  if (namesake === undefined && use === "names") return null;
  const missing = {
    en: `${site} ${use} ${path}, which is not there.`,
    zh: `${site} ${use === "reads" ? "要读取" : "用到了"} ${path}，但这个文件不存在。`,
  };
  if (namesake === undefined) return missing;
  return {
    en: `${missing.en} The project has ${namesake}; write that path in its place.`,
    zh: `${missing.zh}项目里有 ${namesake}，请改用这个路径。`,
  };
}
