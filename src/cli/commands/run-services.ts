/** Starts the services of `--with` for `local` and `dev`, and says what becomes of them. */
import {
  createDatabases,
  loadSql,
  readSqlFiles,
  type ServiceEvent,
  type SqlFile,
  startServices,
} from "../../../provision/services/index.ts";
import { escapeControls, getServiceAddress, serviceTitles } from "../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../platform/i18n/index.ts";
import { getLabHome, type Runtime, Scope } from "../../runtime/index.ts";
import type { CommandContext } from "../command.ts";
import { printBuildEvent } from "./java-output.ts";
import type { ServiceRequest } from "./service-options.ts";
import { getCommandTranslator, warn } from "./texts.ts";

const texts = {
  starting: {
    en: "Starting {title} at {address}. It ends with this command, and its data are not kept.",
    zh: "正在 {address} 启动 {title}。它随这条命令一起结束，数据不会保留。",
  },
  found: {
    en: "{title} already runs at {address}. The topology uses it with the data that it has, and it goes on running.",
    zh: "{title} 已经在 {address} 运行。topology 会使用它和它已有的数据，之后它继续运行。",
  },
  ended: { en: "{title} has ended. Its last message: {lastWords}", zh: "{title} 退出了。它最后的消息：{lastWords}" },
  loaded: { en: "Loaded {file}.", zh: "已载入 {file}。" },
} as const satisfies Catalogue;

/**
 * Resolves when the services serve; disposing ends them. `databases`: those that the program names. They are created in MySQL, and the
 * first one gets the tables of .sql files that name none.
 */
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
    await startServices({ runtime, labHome: getLabHome(), onEvent }, scope, services, context.interrupted);
    if (services.includes("mysql") && databases.length > 0) await createDatabases(runtime, databases);
    await loadSqlFiles(context, runtime, files, databases[0] ?? null);
  });
  return scope;
}

/** `database` gets the tables of a file that names none. Null means one with the file's name. */
export async function loadSqlFiles(
  context: CommandContext,
  runtime: Runtime,
  files: readonly SqlFile[],
  database: string | null,
): Promise<void> {
  for (const file of files) {
    for (const error of await loadSql(runtime, file, database)) warn(context, escapeControls(`${file.path}: ${error}`));
    context.stderr.write(`${createTranslator(texts, context.globals.language)("loaded", { file: file.path })}\n`);
  }
}

function printServiceEvent(context: CommandContext, event: ServiceEvent): void {
  const t = createTranslator(texts, context.globals.language);
  if (event.type === "serviceEnded") warn(context, escapeControls(t("ended", event)));
  else if (event.type === "serviceStarting" || event.type === "serviceFound") {
    const values = { title: serviceTitles[event.service], address: getServiceAddress(event.service) };
    const isNew = event.type === "serviceStarting";
    context.stderr.write(`${t(isNew ? "starting" : "found", values)}\n`);
    if (isNew && event.service === "mysql") context.stderr.write(`${getCommandTranslator(context)("anyPassword")}\n`);
  } else printBuildEvent(context, event);
}
