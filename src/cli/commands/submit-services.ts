/** Says what a submitted topology needs, and prepares the services of its cluster for it. */
import {
  type ClusterLayout,
  createSite,
  getClusterServices,
  loadCluster,
  type Site,
} from "../../../provision/index.ts";
import {
  allServices,
  escapeControls,
  getServiceAddress,
  isService,
  quoteTypedArg,
  type Service,
  servicePorts,
  serviceTitles,
  suggestCommand,
  wrongUsageError,
} from "../../platform/base/index.ts";
import { relative } from "../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../platform/i18n/index.ts";
import { isLoopback, type Runtime } from "../../runtime/index.ts";
import type { Mapping, Needs } from "../../storm/java/program/index.ts";
import type { CommandContext } from "../command.ts";
import { getShellCommand } from "../shell.ts";
import { createProvisionContext } from "./cluster/provision-context.ts";
import { type ClientContext, findClusterByFile } from "./storm-conf.ts";
import { getCommandTranslator, warn } from "./texts.ts";

const texts = {
  add: {
    en: "To give the cluster what is missing, run {command}; then submit again with --replace.",
    zh: "要给集群加上缺少的服务，请运行 {command}，再加上 --replace 重新提交。",
  },
  absent: {
    en: "The program needs {title} at {addresses}, and the cluster has none.",
    zh: "程序需要 {addresses} 上的 {title}，而集群没有这个服务。",
  },
  elsewhere: {
    en: "The program looks for {title} at {addresses}. To use that of the cluster, write {address} there.",
    zh: "程序到 {addresses} 找 {title}。要使用集群自己的，请改写成 {address}。",
  },
} as const satisfies Catalogue;

/** A cluster that `up` has made. */
interface OwnCluster {
  readonly layout: ClusterLayout;
  readonly site: Site;
}

export interface JavaNeeds {
  readonly needs: Needs;
  /** That of the project. Null means that there is none. */
  readonly folder: string | null;
  readonly sqlFiles: readonly string[];
}

/** Prepares the cluster for a Java program, and returns where the program's addresses lead. */
export async function provideForJava(
  context: CommandContext,
  runtime: Runtime,
  { layout, site }: OwnCluster,
  { needs, folder, sqlFiles }: JavaNeeds,
): Promise<Mapping> {
  const own = getClusterServices(layout).services;
  // The agent's jar is only on this machine.
  if (!site.sharesDownloads) {
    warnOfAddresses(context, layout, needs);
    if (own.includes("mysql")) await loadFiles(context, runtime, site, sqlFiles, needs.databases);
    return { services: [] };
  }
  const { checkNeeds, describeMapping } = await import("../../storm/java/program/index.ts");
  const { language } = context.globals;
  const print = (line: string) => context.stderr.write(`${escapeControls(line)}\n`);
  // Apache's supervisors do not start the agent.
  const canMap = layout.spec.engine === "storm-lab";
  const services = canMap ? own : [];
  const report = await checkNeeds(runtime, needs, services, folder);
  for (const { text, isMet } of report.lines)
    if (isMet) print(text[language]);
    else warn(context, escapeControls(text[language]));
  if (canMap && report.wanted.length > 0) {
    const command = `${getShellCommand()} ${formatUp([...services, ...report.wanted])}`;
    print(createTranslator(texts, language)("add", { command }));
  }
  const [database] = needs.databases;
  if (own.includes("mysql") && (database !== undefined || sqlFiles.length > 0)) {
    const client = await site.openServices();
    const unloaded = sqlFiles.length === 0 ? report.sqlFiles : [];
    if (unloaded.length > 0 && database !== undefined && !(await client.hasDatabase(database)))
      for (const path of unloaded)
        print(getCommandTranslator(context)("hasSqlFile", { file: quoteTypedArg(relative(".", path)) }));
    await loadFiles(context, runtime, site, sqlFiles, needs.databases);
  }
  const zooKeeperPorts = layout.zooKeepers.filter(({ host }) => isLoopback(host)).map(({ clientPort }) => clientPort);
  const mapping = { services, zooKeeperPorts };
  const text = describeMapping(needs, mapping);
  if (text !== null) print(text[language]);
  return mapping;
}

/** For a cluster on hosts or in containers, where a program's addresses stay as they are. */
function warnOfAddresses(context: CommandContext, layout: ClusterLayout, needs: Needs): void {
  const t = createTranslator(texts, context.globals.language);
  const own = getClusterServices(layout).services;
  const firstHosts = [layout.spec.hosts[0]?.host ?? "node1", layout.nodes[0]?.address];
  const wanted: Service[] = [];
  for (const { service, addresses } of needs.services) {
    if (!isService(service) || addresses.length === 0) continue;
    const hosts = addresses.filter(({ port }) => port === servicePorts[service]).map(({ host }) => host);
    const values = {
      title: serviceTitles[service],
      addresses: escapeControls(addresses.map(({ host, port }) => `${host}:${port}`).join(", ")),
      address: getServiceAddress(service),
    };
    if (own.includes(service)) {
      if (!hosts.some((host) => isLoopback(host) || firstHosts.includes(host))) warn(context, t("elsewhere", values));
    } else if (hosts.some(isLoopback)) {
      warn(context, t("absent", values));
      wanted.push(service);
    }
  }
  const command = context.formatCommand(`storm-lab ${formatUp([...own, ...wanted])}`);
  if (wanted.length > 0) context.stderr.write(`${t("add", { command })}\n`);
}

/**
 * Prepares the cluster for a topology in TypeScript. `topics`: those that its spouts read from the Kafka on loopback.
 */
export async function provideForTypeScript(
  context: CommandContext,
  opened: ClientContext,
  topics: readonly string[],
  sqlFiles: readonly string[],
): Promise<void> {
  const { runtime } = opened;
  const cluster = await findOwnCluster(context, opened);
  requireMysql(cluster?.layout ?? null, sqlFiles);
  if (cluster === null) return;
  const { layout, site } = cluster;
  await loadFiles(context, runtime, site, sqlFiles, []);
  if (getClusterServices(layout).services.includes("kafka")) await (await site.openServices()).createTopics(topics);
}

/**
 * Throws SL-USAGE if there are files, and the cluster has no MySQL. `layout` is null unless `up` has made the cluster.
 */
export function requireMysql(layout: ClusterLayout | null, sqlFiles: readonly string[]): void {
  const services = layout === null ? [] : getClusterServices(layout).services;
  if (sqlFiles.length === 0 || services.includes("mysql")) return;
  throw wrongUsageError({
    what: {
      en: "--sql needs a cluster with MySQL, and this one has none",
      zh: "--sql 需要带 MySQL 的集群，而这个集群没有",
    },
    why: {
      en: "a cluster has only the services that up has got with --with",
      zh: "集群只带 up 的 --with 指定的那些服务",
    },
    hint:
      layout === null
        ? {
            en: "load the file with your server's own client, and leave --sql out",
            zh: "用你的服务器自己的客户端载入文件，并去掉 --sql",
          }
        : suggestCommand(`storm-lab ${formatUp([...services, "mysql"])}`),
  });
}

async function findOwnCluster(context: CommandContext, { runtime, file }: ClientContext): Promise<OwnCluster | null> {
  const name = file === null ? null : findClusterByFile(file);
  if (name === null) return null;
  const provisionContext = createProvisionContext(context, runtime, { isReadOnly: true });
  const layout = await loadCluster(provisionContext, name);
  return { layout, site: createSite(provisionContext, layout) };
}

async function loadFiles(
  context: CommandContext,
  runtime: Runtime,
  site: Site,
  paths: readonly string[],
  databases: readonly string[],
): Promise<void> {
  const { readSqlFiles } = await import("../../../provision/services/index.ts");
  const { prepareDatabases } = await import("./run-services.ts");
  await prepareDatabases(context, await site.openServices(), await readSqlFiles(runtime, paths), databases);
}

function formatUp(services: readonly Service[]): string {
  return `up --with ${allServices.filter((each) => services.includes(each)).join(",")}`;
}
