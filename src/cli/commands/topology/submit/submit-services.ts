/** Reports the services that a submitted topology needs, and prepares them on the cluster. */
import {
  type ClusterLayout,
  createSite,
  getClusterServices,
  listKnownServers,
  loadCluster,
  type Site,
} from "../../../../../provision/index.ts";
import type { Needs } from "../../../../java/index.ts";
import {
  escapeControls,
  must,
  quoteTypedArg,
  suggestCommand,
  wrongUsageError,
} from "../../../../platform/base/index.ts";
import { relative } from "../../../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import {
  allServices,
  canLoadSql,
  formatEndpoint,
  hasService,
  listExternalServers,
  type Service,
  serviceTitles,
  toServerAddresses,
} from "../../../../services/index.ts";
import type { StagedSql } from "../../../../services/servers.ts";
import type { JavaProvision, JavaServices } from "../../../../storm/java/index.ts";
import type { Provision } from "../../../../storm/submit/index.ts";
import type { CommandContext } from "../../../command.ts";
import { createProvisionContext } from "../../cluster/provision-context.ts";
import { type ClientContext, findClusterByFile } from "../../shared/storm-conf.ts";
import { getCommandTranslator, warn } from "../../shared/texts.ts";

export const submitServiceTexts = {
  add: {
    en: "To add the missing services to the cluster, run `{command}`, then submit again with --replace.",
    zh: "如需为集群添加缺少的服务，请运行 `{command}`，再加上 --replace 重新提交。",
  },
  absent: {
    en: "The program uses {titles}, which the cluster does not have. You can ignore this if the program uses its own server.",
    zh: "程序使用了 {titles}，但集群没有这些服务。如果程序使用独立的服务器，可忽略此提示。",
  },
  mapped: {
    en: `The program's connections to {titles} are redirected to the cluster, unless another server responds on the \
cluster's machines. Other hosts require --allow-host. Once the workers have connected, run \`{command}\` to see \
each redirection.`,
    zh: "程序到 {titles} 的连接会被重定向到集群的服务，除非集群的机器上有其他服务器在该地址响应。连接其他主机需要 --allow-host。worker 建立连接后，可运行 `{command}` 查看各项重定向。",
  },
  external: {
    en: "The program's connections to {title} on localhost are redirected to your own server at {address}.",
    zh: "程序到 localhost 上 {title} 的连接会被重定向到你的服务器 {address}。",
  },
  unmapped: {
    en: "On Apache Storm, the program's addresses are not redirected. The cluster's services are at {addresses}.",
    zh: "在 Apache Storm 上，程序里的地址保持不变。集群的服务在 {addresses}。",
  },
  deferred: {
    en: "Database {names} already has tables, so --sql is applied only after the topology has passed all checks.",
    zh: "数据库 {names} 中已有表，因此 --sql 会在 topology 通过全部检查之后才执行。",
  },
} as const satisfies Catalogue;

const usedByMain = {
  en: "the program's main has used MySQL before submitting its topology, so --sql would replace what main read or wrote",
  zh: "程序的 main 在提交 topology 之前使用了 MySQL，--sql 会替换掉 main 读写过的数据",
};

/** A cluster that `up` created. */
interface OwnCluster {
  readonly layout: ClusterLayout;
  readonly site: Site;
}

export interface JavaNeeds {
  readonly needs: Needs;
  /** The project folder, or null if there is no project. */
  readonly folder: string | null;
  readonly sqlFiles: readonly string[];
  readonly allowedHosts: readonly string[];
}

/** Prepares the cluster for a Java program, and returns the redirections for the program's server addresses. */
export async function provideForJava(
  context: CommandContext,
  runtime: Runtime,
  { layout, site }: OwnCluster,
  { needs, folder, sqlFiles, allowedHosts }: JavaNeeds,
): Promise<JavaServices> {
  const own = getClusterServices(layout).services;
  const external = listExternalServers(layout.spec.services).map(({ name, address }) => ({ name, address }));
  const present = [...own, ...external.map(({ name }) => name)];
  const servers = listKnownServers(layout);
  const { checkNeeds } = await import("../../../../java/index.ts");
  const { language } = context.globals;
  const t = createTranslator(submitServiceTexts, language);
  const print = (line: string) => context.stderr.write(`${escapeControls(line)}\n`);
  const formatTitles = (services: readonly Service[]) => services.map((each) => serviceTitles[each]).join(", ");
  // Files on other machines cannot be checked.
  const report = await checkNeeds(runtime, site.sharesDownloads ? needs : { ...needs, files: [] }, present, folder);
  for (const text of report.warnings) warn(context, escapeControls(text[language]));
  if (report.wanted.length > 0) {
    print(t("absent", { titles: formatTitles(report.wanted) }));
    print(t("add", { command: context.formatCommand(`storm-lab ${formatUp([...own, ...report.wanted])}`) }));
  }
  const [database] = needs.databases;
  const usesDatabase = own.some(canLoadSql) && (database !== undefined || sqlFiles.length > 0);
  if (usesDatabase) {
    const client = await site.openServices();
    const unloaded = sqlFiles.length === 0 ? report.sqlFiles : [];
    if (unloaded.length > 0 && database !== undefined && !(await client.hasDatabase(database)))
      for (const path of unloaded)
        print(getCommandTranslator(context)("hasSqlFile", { file: quoteTypedArg(relative(".", path)) }));
  }
  // Redirecting server addresses needs storm-lab's Java agent, which Apache's supervisors do not load.
  const canMap = layout.spec.engine === "storm-lab";
  if (canMap) {
    const command = context.formatCommand(`storm-lab status --cluster ${layout.spec.name}`);
    const used = own.filter((service) => needs.servers.includes(service));
    if (used.length > 0) print(t("mapped", { titles: formatTitles(used), command }));
    for (const { name, address } of external)
      if (needs.servers.includes(name)) print(t("external", { title: serviceTitles[name], address }));
  } else if (present.length > 0 && needs.servers.length > 0) {
    const addresses = present.map((service) => formatEndpoint(must(servers[service], "a server")));
    print(t("unmapped", { addresses: addresses.join(", ") }));
  }
  const [zooKeeper] = layout.zooKeepers.map(({ host, clientPort }) => `${host}:${clientPort}`);
  const mapping = {
    services: canMap ? own : [],
    external: canMap ? external : [],
    addresses: canMap ? toServerAddresses(servers) : {},
    zooKeeper,
    allowedHosts,
  };
  if (!usesDatabase) return { mapping, provision: null };
  const staged = await stageFiles(context, runtime, site, sqlFiles, needs.databases);
  if (staged.occupied.length > 0) print(t("deferred", { names: staged.occupied.join(", ") }));
  return { mapping, provision: await toJavaProvision(staged, await formatClusterReload(sqlFiles, layout)) };
}

/** Prepares the cluster for a TypeScript topology. `topics` are the topics that it reads from Kafka on loopback. */
export async function provideForTypeScript(
  context: CommandContext,
  opened: ClientContext,
  topics: readonly string[],
  sqlFiles: readonly string[],
): Promise<Provision | null> {
  const { runtime } = opened;
  const cluster = await findOwnCluster(context, opened);
  requireMysql(cluster?.layout ?? null, sqlFiles);
  if (cluster === null) return null;
  const { layout, site } = cluster;
  const client = await site.openServices();
  const ownTopics = getClusterServices(layout).services.includes("kafka") ? topics : [];
  // Fail now if Kafka is down. The topics are created later, because they cannot be deleted.
  if (ownTopics.length > 0) await client.listTopics();
  const staged = sqlFiles.length === 0 ? null : await stageFiles(context, runtime, site, sqlFiles, []);
  const reload = staged === null ? "" : await formatClusterReload(sqlFiles, layout);
  return toProvision(staged, reload, () => client.provideTopics(ownTopics));
}

/** Throws SL-USAGE if SQL files are given but the cluster has no MySQL. `layout` is null unless `up` created it. */
export function requireMysql(layout: ClusterLayout | null, sqlFiles: readonly string[]): void {
  const services = layout === null ? [] : getClusterServices(layout).services;
  if (sqlFiles.length === 0 || services.some(canLoadSql)) return;
  const sqlServices = allServices.filter(canLoadSql);
  throw wrongUsageError({
    what: {
      en: "--sql requires a cluster with MySQL, but storm-lab is not running MySQL for this cluster",
      zh: "--sql 需要带 MySQL 的集群，而 storm-lab 没有为这个集群运行 MySQL",
    },
    why: {
      en: "storm-lab can only load files into a MySQL server started by `up --with`",
      zh: "storm-lab 只能将文件载入由 `up --with` 启动的 MySQL",
    },
    hint:
      layout === null || sqlServices.some((each) => hasService(layout.spec.services, each))
        ? {
            en: "load the file with your own MySQL client and omit --sql",
            zh: "请使用你的 MySQL 客户端载入文件，并去掉 --sql",
          }
        : suggestCommand(`storm-lab ${formatUp([...services, ...sqlServices])}`),
  });
}

async function findOwnCluster(context: CommandContext, { runtime, file }: ClientContext): Promise<OwnCluster | null> {
  const name = file === null ? null : findClusterByFile(file);
  if (name === null) return null;
  const provisionContext = createProvisionContext(context, runtime, { isReadOnly: true });
  const layout = await loadCluster(provisionContext, name);
  return { layout, site: createSite(provisionContext, layout) };
}

async function stageFiles(
  context: CommandContext,
  runtime: Runtime,
  site: Site,
  paths: readonly string[],
  databases: readonly string[],
): Promise<StagedSql> {
  const { readSqlFiles } = await import("../../../../services/servers.ts");
  const { stageDatabases } = await import("../../shared/run-services.ts");
  return stageDatabases(context, await site.openServices(), await readSqlFiles(runtime, paths), databases);
}

function toProvision(staged: StagedSql | null, reload: string, createTopics?: () => Promise<void>): Provision {
  const tables = staged?.overwritten ?? [];
  return {
    overwritten: tables.length === 0 ? null : { tables, reload },
    changesTables: staged !== null && staged.occupied.length > 0,
    commit: async (stopOld) => {
      await createTopics?.();
      await stopOld();
      await staged?.commit();
    },
    [Symbol.asyncDispose]: async () => await staged?.[Symbol.asyncDispose](),
  };
}

async function toJavaProvision(staged: StagedSql, reload: string): Promise<JavaProvision> {
  const { tablesInUseError } = await import("../../../../services/servers.ts");
  return {
    ...toProvision(staged, reload),
    usedByMainError: () => tablesInUseError(staged.occupied, usedByMain, reload),
  };
}

async function formatClusterReload(paths: readonly string[], { spec }: ClusterLayout): Promise<string> {
  const { formatReload } = await import("../../shared/run-services.ts");
  return `${formatReload(paths)} --cluster ${spec.name}`;
}

function formatUp(services: readonly Service[]): string {
  return `up --with ${allServices.filter((each) => services.includes(each)).join(",")}`;
}
