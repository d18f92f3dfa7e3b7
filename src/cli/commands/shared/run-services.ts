/** Starts the `--with` services for `local` and `dev`, and prints their status. */

import { escapeControls, quoteTypedArg } from "../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../platform/i18n/index.ts";
import { getLabHome, type Runtime, Scope } from "../../../runtime/index.ts";
import { canLoadSql, getService, serviceHost, servicePorts, serviceTitles } from "../../../services/index.ts";
import {
  chooseDatabase,
  createServiceClient,
  listLoadedDatabases,
  listOccupied,
  readSqlFiles,
  type ServiceClient,
  type ServiceEvent,
  type SqlFile,
  type StagedSql,
  stageSql,
  startServices,
  tablesInUseError,
} from "../../../services/servers.ts";
import type { CommandContext } from "../../command.ts";
import { listClusterStores } from "./cluster-stores.ts";
import { printBuildEvent } from "./java-output.ts";
import type { ServiceRequest } from "./service-options.ts";
import { warn } from "./texts.ts";

export const runServiceTexts = {
  starting: {
    en: "Starting {title} at {address}. It stops when this command exits, and its data is not kept.",
    zh: "正在 {address} 启动 {title}。该服务会在此命令退出时停止，数据不会保留。",
  },
  found: {
    en: "{title} is already running at {address} and will be left running. Topologies that connect to it will use its existing data.",
    zh: "{title} 已在 {address} 运行，命令结束后不会停止。连接该服务的 topology 将使用其中已有的数据。",
  },
  avoided: {
    en: 'This run does not use the {title} of cluster "{cluster}", so the results there stay as they are.',
    zh: "本次运行不使用集群“{cluster}”的 {title}，其中的结果不受影响。",
  },
  redirected: {
    en: "Your topology can still use localhost:{usualPort}, which is redirected to {address}.",
    zh: "你的 topology 仍然可以使用 localhost:{usualPort}，它会被重定向到 {address}。",
  },
  ended: { en: "{title} exited. Last message: {lastError}", zh: "{title} 已退出。最后一条消息：{lastError}" },
  loaded: { en: "Loaded {file} into database {names}.", zh: "已把 {file} 载入数据库 {names}。" },
} as const satisfies Catalogue;

const outlivesRun = {
  en: "this MySQL was already running, and a local run changes only databases without tables there",
  zh: "这个 MySQL 之前已在运行，本地运行只会改动其中还没有表的数据库",
};

/** Resolves when the services are ready. Disposing stops them. For `databases`, see `stageSql`. */
export async function startRunServices(
  context: CommandContext,
  { services, sqlFiles }: ServiceRequest,
  databases: readonly string[] = [],
): Promise<AsyncDisposable> {
  const runtime = context.openRuntime({ name: "services", level: "error" });
  const files = await readSqlFiles(runtime, sqlFiles);
  const scope = new Scope(runtime);
  await scope.start(async () => {
    const onEvent = (event: ServiceEvent) => printServiceEvent(context, event);
    const avoided = await listClusterStores(runtime, services);
    const t = createTranslator(runServiceTexts, context.globals.language);
    for (const { service, cluster } of avoided)
      context.stderr.write(`${t("avoided", { title: serviceTitles[service], cluster })}\n`);
    await startServices({ runtime, labHome: getLabHome(), onEvent, avoided }, scope, services, context.interrupted);
    if (!services.some(canLoadSql)) return;
    const client = createServiceClient(runtime);
    const occupied = listOccupied(await client.listDatabases(), files, databases);
    if (occupied.length > 0) throw tablesInUseError(occupied, outlivesRun, formatReload(sqlFiles));
    await prepareDatabases(context, client, files, databases);
  });
  return scope;
}

/** Like `stageSql`, but `commit` also reports the loaded files. */
export async function stageDatabases(
  context: CommandContext,
  client: ServiceClient,
  files: readonly SqlFile[],
  databases: readonly string[],
): Promise<StagedSql> {
  const staged = await stageSql(client, files, databases);
  const t = createTranslator(runServiceTexts, context.globals.language);
  const commit = async () => {
    await staged.commit();
    for (const file of files) {
      const names = escapeControls(listLoadedDatabases(file, chooseDatabase(file, databases)).join(", "));
      context.stderr.write(`${t("loaded", { file: file.path, names })}\n`);
    }
  };
  return { ...staged, commit };
}

/** Creates the databases and loads the files at once. Throws the errors of `stageSql`. */
export async function prepareDatabases(
  context: CommandContext,
  client: ServiceClient,
  files: readonly SqlFile[],
  databases: readonly string[],
): Promise<void> {
  await (await stageDatabases(context, client, files, databases)).commit();
}

/** Like `prepareDatabases`, for runs that share a server: loads the files only if their databases have no tables. */
export async function prepareDatabasesOnce(
  context: CommandContext,
  runtime: Runtime,
  paths: readonly string[],
  databases: readonly string[],
): Promise<void> {
  const client = createServiceClient(runtime);
  const files = await readSqlFiles(runtime, paths);
  const isLoaded = listOccupied(await client.listDatabases(), files, databases).length > 0;
  await prepareDatabases(context, client, isLoaded ? [] : files, databases);
}

/** Returns the command that loads the files into a cluster's MySQL. */
export function formatReload(paths: readonly string[]): string {
  return ["storm-lab up", ...paths.map((path) => `--sql ${quoteTypedArg(path)}`)].join(" ");
}

function printServiceEvent(context: CommandContext, event: ServiceEvent): void {
  const t = createTranslator(runServiceTexts, context.globals.language);
  if (event.type === "serviceEnded") warn(context, escapeControls(t("ended", event)));
  else if (event.type === "serviceStarting" || event.type === "serviceFound") {
    const values = { title: serviceTitles[event.service], address: `${serviceHost}:${event.port}` };
    const isNew = event.type === "serviceStarting";
    context.stderr.write(`${t(isNew ? "starting" : "found", values)}\n`);
    const usualPort = servicePorts[event.service];
    if (event.port !== usualPort) context.stderr.write(`${t("redirected", { ...values, usualPort })}\n`);
    const notice = getService(event.service).accessNotice?.local;
    if (isNew && notice !== undefined) context.stderr.write(`${notice[context.globals.language]}\n`);
  } else printBuildEvent(context, event);
}
