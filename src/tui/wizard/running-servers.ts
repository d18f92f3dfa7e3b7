/** Finds a Kafka, Redis or MySQL that already runs, and offers to use it in the cluster. */
import { type Host, listListeners } from "../../../provision/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import {
  allServices,
  type ExternalServer,
  getEntryName,
  getService,
  getServiceAddress,
  hasService,
  listExternalServers,
  type Service,
  servicePorts,
} from "../../services/index.ts";
import { type Answers, formatServices, parseServices, toClusterSpec } from "./answers.ts";
import type { SubPrompt } from "./sub-prompt.ts";
import type { WizardTranslator } from "./texts.ts";

/**
 * Looks at the usual ports of this machine, or of the `hosts` that were reached. It leaves out the services in `own`,
 * which the cluster itself runs, and those that already have an address.
 */
export async function findRunningServers(
  runtime: Runtime,
  hosts: readonly Host[],
  answers: Answers,
  own: readonly Service[],
): Promise<ExternalServer[]> {
  const spec = toClusterSpec(answers);
  const wanted = allServices.filter((name) => !hasService([...own, ...listExternalServers(spec.services)], name));
  if (answers.target === "containers") return [];
  if (answers.target === "processes") {
    const silent = await (await import("../../services/servers.ts")).createServiceClient(runtime).findSilent(wanted);
    return wanted.filter((name) => !silent.includes(name)).map((name) => ({ name, address: getServiceAddress(name) }));
  }
  const listeners = await Promise.all(hosts.map(listListeners));
  return wanted.flatMap((name) => {
    const port = servicePorts[name];
    const host = spec.hosts.find((_, at) => listeners[at]?.some((each) => each.port === port && !each.isLoopback));
    return host === undefined ? [] : [{ name, address: `${host.host}:${port}` }];
  });
}

/** Returns the answers with the accepted servers. Null means that the person has gone back. */
export async function offerServers(
  prompt: Pick<SubPrompt, "choose" | "askSecret">,
  servers: readonly ExternalServer[],
  answers: Answers,
  t: WizardTranslator,
): Promise<Answers | null> {
  let entries = parseServices(answers.with);
  const logins = [...(answers.logins ?? [])];
  for (const server of servers) {
    const { title, hasLogin } = getService(server.name);
    const values = { title, address: server.address };
    const yes = { text: "yes", label: t("serverYes"), note: t("serverYesNote") };
    const no = { text: "no", label: t("serverNo"), note: t("serverNoNote", values) };
    const choices = hasService(entries, server.name) ? [yes, no] : [no, yes];
    const answer = await prompt.choose({ message: t("serverAsk", values), choices });
    if (answer === null) return null;
    if (answer === "no") continue;
    const password = hasLogin ? await prompt.askSecret(t("serverPassword", values), null) : null;
    if (password !== null) logins.push({ ...server, password });
    entries = [...entries.filter((entry) => getEntryName(entry) !== server.name), server];
  }
  return { ...answers, with: formatServices(entries), ...(logins.length > 0 && { logins }) };
}
