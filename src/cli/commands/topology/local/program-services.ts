/** Reports a Java program's requirements, offers missing services, and starts them before the JVM. */

import { checkNeeds, type Mapping, type Needs } from "../../../../java/index.ts";
import { escapeControls, quoteTypedArg } from "../../../../platform/base/index.ts";
import { relative } from "../../../../platform/base/paths.ts";
import { type Catalogue, createTranslator } from "../../../../platform/i18n/index.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import { allServices, canLoadSql, isService, type Service, serviceTitles } from "../../../../services/index.ts";
import type { CommandContext } from "../../../command.ts";
import { getShellCommand } from "../../../shell.ts";
import { canPromptAtKeyboard, confirm } from "../../cluster/confirm.ts";
import { clusterStoreError, listClusterStores } from "../../shared/cluster-stores.ts";
import type { ServiceRequest } from "../../shared/service-options.ts";
import { formatLocalCommand } from "./local-command.ts";
import type { LocalArgs } from "./run-local.ts";
import type { Screen } from "./screen.ts";

export const programServiceTexts = {
  uses: { en: "The program uses {titles}.", zh: "程序用到了 {titles}。" },
  offer: {
    en: "Start {titles} on this machine for this run? Answer no if the program uses its own server.",
    zh: "是否为本次运行在本机启动 {titles}？如果程序使用独立的服务器，请回答否。",
  },
  offerOwn: {
    en: "Start {titles} on this machine for this run, so that the cluster's results stay as they are?",
    zh: "是否为本次运行在本机启动 {titles}，以免影响集群上的结果？",
  },
  command: {
    en: "This command starts {titles} on this machine and redirects the program's connections:",
    zh: "以下命令会在本机启动 {titles}，并重定向程序的连接：",
  },
  nextTime: { en: "Next time, run:", zh: "下次可以直接输入：" },
} as const satisfies Catalogue;

export interface ProvisionJob {
  readonly runtime: Runtime;
  readonly screen: Screen;
  readonly needs: Needs;
  /** The project folder, or null if there is no project. */
  readonly folder: string | null;
  /** Called before prompting the user or starting services. */
  readonly onBusy: () => void;
}

/** The services of one run. Disposing stops them. */
export class ProgramServices implements AsyncDisposable {
  readonly #context: CommandContext;
  readonly #args: LocalArgs;
  #started: Promise<AsyncDisposable> | null = null;
  /** True if `storm-lab kafka send` reaches the Kafka that the program reads. */
  isKafkaHere = false;

  constructor(context: CommandContext, args: LocalArgs) {
    this.#context = context;
    this.#args = args;
  }

  async provide({ runtime, screen, needs, folder, onBusy }: ProvisionJob): Promise<Mapping> {
    const { language } = screen.t;
    const t = createTranslator(programServiceTexts, language);
    let { request } = this.#args;
    const unnamed = needs.servers.filter(isService).filter((each) => !request.services.includes(each));
    const stores = await listClusterStores(runtime, unnamed);
    const usable = unnamed.filter((each) => !stores.some(({ service }) => service === each));
    const running = await listRunning(runtime, usable);
    const report = await checkNeeds(runtime, needs, [...request.services, ...running], folder);
    const { warnings } = report;
    for (const text of warnings) screen.printNote(`! ${escapeControls(text[language])}`);
    const found = request.sqlFiles.length > 0 ? [] : report.sqlFiles.map((path) => relative(".", path));
    if (report.wanted.length > 0) {
      const services = allServices.filter((each) => [...request.services, ...report.wanted].includes(each));
      // The file is a guess, so it is offered only for a new, empty server.
      const loaded = report.wanted.some(canLoadSql) && found.length === 1 ? found : [];
      const offered = { ...request, services, sqlFiles: [...request.sqlFiles, ...loaded] };
      const titles = report.wanted.map((each) => serviceTitles[each]).join(", ");
      screen.printNote(t("uses", { titles }));
      const question = t(stores.length > 0 ? "offerOwn" : "offer", { titles });
      const isAccepted = this.#canAsk && (await this.#ask(question, onBusy));
      if (this.#context.interrupted.aborted) return request;
      const command = { ...this.#args, request: offered };
      if (!isAccepted && stores.length > 0) throw clusterStoreError(stores, formatLocalCommand(command));
      screen.printNote(isAccepted ? t("nextTime") : t("command", { titles }));
      screen.printNote(`    ${escapeControls(formatLocalCommand(command, getShellCommand()))}`);
      if (isAccepted) request = offered;
    }
    const { services } = request;
    if (services.some(canLoadSql) && request.sqlFiles.length === 0)
      for (const file of found) screen.printNote(escapeControls(screen.t("hasSqlFile", { file: quoteTypedArg(file) })));
    if (services.length > 0) {
      onBusy();
      await this.#start(runtime, request, needs.databases);
    }
    this.isKafkaHere = [...services, ...running].includes("kafka");
    const usesServices = services.length + running.length > 0;
    return usesServices ? { ...request, addresses: await (await loadServices()).findOwnAddresses() } : request;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    // Startup may have been interrupted by Ctrl-C. Its error was already thrown to the caller.
    await (await this.#started?.catch(() => null))?.[Symbol.asyncDispose]();
  }

  /** True if the user can be prompted. A child process of `dev` cannot read the keyboard. */
  get #canAsk(): boolean {
    return this.#args.isDev !== true && canPromptAtKeyboard(this.#context);
  }

  #ask(question: string, onBusy: () => void): Promise<boolean> {
    onBusy();
    return confirm(this.#context, question, true);
  }

  /** Starts the services, except under `dev`, which has already started them for all runs. */
  async #start(runtime: Runtime, request: ServiceRequest, databases: readonly string[]): Promise<void> {
    if (this.#args.isDev !== true) {
      this.#started = import("../../shared/run-services.ts").then((each) =>
        each.startRunServices(this.#context, request, databases),
      );
      await this.#started;
    } else if (request.services.some(canLoadSql)) {
      const { prepareDatabasesOnce } = await import("../../shared/run-services.ts");
      await prepareDatabasesOnce(this.#context, runtime, request.sqlFiles, databases);
    }
  }
}

/** Imports the service code lazily, because most programs use no service. */
function loadServices() {
  return import("../../../../services/servers.ts");
}

/** Returns the services for which this account has a server on this machine. */
async function listRunning(runtime: Runtime, services: readonly Service[]): Promise<Service[]> {
  const answers = await Promise.all(
    services.map(async (service) => {
      const { isOwnListening, locateService } = await loadServices();
      const server = await locateService(service);
      return server.forwardsTo === undefined && isOwnListening(runtime, server);
    }),
  );
  return services.filter((_, index) => answers[index]);
}
