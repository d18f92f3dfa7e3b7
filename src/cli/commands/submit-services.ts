/** Says what a submitted Java program needs, and which of it the cluster on this machine has. */
import { type ClusterLayout, getClusterServices } from "../../../provision/index.ts";
import { allServices, escapeControls } from "../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../platform/i18n/index.ts";
import { isLoopback, type Runtime } from "../../runtime/index.ts";
import { checkNeeds, describeMapping, type Mapping, type Needs } from "../../storm/java/program/index.ts";
import type { CommandContext } from "../command.ts";
import { getShellCommand } from "../shell.ts";
import { warn } from "./texts.ts";

const texts = {
  add: {
    en: "To give the cluster what is missing, run {command}; then submit again with --replace.",
    zh: "要给集群加上缺少的服务，请运行 {command}，再加上 --replace 重新提交。",
  },
} as const satisfies Catalogue;

/** `folder`: that of the project; null if there is none. */
export async function provideOnCluster(
  context: CommandContext,
  runtime: Runtime,
  layout: ClusterLayout,
  needs: Needs,
  folder: string | null,
): Promise<Mapping> {
  const { language } = context.globals;
  const print = (line: string) => context.stderr.write(`${escapeControls(line)}\n`);
  // Apache's supervisors do not start the agent.
  const canMap = layout.spec.engine === "storm-lab";
  const services = canMap ? getClusterServices(layout).services : [];
  const { lines, wanted } = await checkNeeds(runtime, needs, services, folder);
  for (const { text, isMet } of lines)
    if (isMet) print(text[language]);
    else warn(context, escapeControls(text[language]));
  if (canMap && wanted.length > 0) {
    const all = allServices.filter((each) => services.includes(each) || wanted.includes(each));
    const command = `${getShellCommand()} up --with ${all.join(",")}`;
    print(createTranslator(texts, language)("add", { command }));
  }
  if (services.includes("mysql") && needs.databases.length > 0)
    await (await import("../../../provision/services/index.ts")).createDatabases(runtime, needs.databases);
  const zooKeeperPorts = layout.zooKeepers.filter(({ host }) => isLoopback(host)).map(({ clientPort }) => clientPort);
  const mapping = { services, zooKeeperPorts };
  const text = describeMapping(needs, mapping);
  if (text !== null) print(text[language]);
  return mapping;
}
