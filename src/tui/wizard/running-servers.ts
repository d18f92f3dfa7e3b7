/** Finds a Kafka, Redis or MySQL that already runs, and offers to use it in the cluster. */
import { getTraits, type Host, listListeners } from "../../../provision/index.ts";
import { forwardPort, loopbackAddress, type Runtime } from "../../runtime/index.ts";
import {
  allServices,
  type ExternalServer,
  getEntryName,
  getService,
  getUsualAddress,
  getUsualEndpoint,
  hasService,
  listExternalServers,
  type Service,
  type ServiceEntry,
  servicePorts,
  toEndpoint,
} from "../../services/index.ts";
import { type Answers, formatServices, parseServices, toClusterSpec } from "./answers.ts";
import type { SubPrompt, SubPromptQuestion } from "./sub-prompt.ts";
import type { WizardTranslator } from "./texts.ts";

/**
 * Probes the default ports on this machine or on `hosts`. Skips `managed` services, which a cluster runs, and services
 * that already have an address.
 */
export async function findRunningServers(
  runtime: Runtime,
  hosts: readonly Host[],
  answers: Answers,
  managed: readonly Service[],
): Promise<ExternalServer[]> {
  const spec = toClusterSpec(answers);
  const wanted = allServices.filter((name) => !hasService([...managed, ...listExternalServers(spec.services)], name));
  if (getTraits(answers).createsMachines) return [];
  if (getTraits(answers).sharesMachine) {
    const serving = await Promise.all(wanted.map((name) => isOffered(runtime, name)));
    return wanted.filter((_, index) => serving[index]).map((name) => ({ name, address: getUsualAddress(name) }));
  }
  const listeners = await Promise.all(hosts.map(listListeners));
  return wanted.flatMap((name) => {
    const port = servicePorts[name];
    const host = spec.hosts.find((_, at) => listeners[at]?.some((each) => each.port === port && !each.isLoopback));
    return host === undefined ? [] : [{ name, address: `${host.host}:${port}` }];
  });
}

/** A system service has its own account, so other accounts' servers count too, except those that storm-lab started. */
async function isOffered(runtime: Runtime, service: Service): Promise<boolean> {
  const { isOwnKafka, isOwnListening, isServing } = await import("../../services/servers.ts");
  const endpoint = getUsualEndpoint(service);
  if (!(await isServing(runtime, service, endpoint))) return false;
  // A classmate's Redis or MySQL has already refused the probe, but Kafka answers it.
  if (service !== "kafka" || (await isOwnListening(runtime, endpoint))) return true;
  return !(await isOwnKafka(runtime, endpoint).catch(() => true));
}

/** Returns true if the server rejects the credentials when tested from node1. Returns false if no test is possible. */
export async function isLoginFailing(
  runtime: Runtime,
  target: Answers["target"],
  [node1]: readonly Host[],
  server: ExternalServer,
): Promise<boolean> {
  const { createServiceClient } = await import("../../services/servers.ts");
  const failsAt = async (address: string) =>
    (
      await createServiceClient(runtime, { [server.name]: toEndpoint({ ...server, address }) }).findSilent([
        server.name,
      ])
    ).length > 0;
  if (getTraits({ target }).sharesMachine) return failsAt(server.address);
  if (!getTraits({ target }).usesHostList || node1?.connect === undefined) return false;
  const net = { listen: runtime.net.listen.bind(runtime.net), connect: node1.connect.bind(node1) };
  const { host, port } = toEndpoint(server);
  const errors: unknown[] = [];
  await using forward = await forwardPort(net, host, port, (error) => errors.push(error), {
    host: loopbackAddress,
    port: 0,
  });
  return (await failsAt(`${loopbackAddress}:${forward.port}`)) && errors.length === 0;
}

type Prompt = Pick<SubPrompt, "choose" | "askSecret">;
type LoginCheck = (server: ExternalServer) => Promise<boolean>;

/**
 * Offers the running servers to the user, and returns the updated answers, or null if the user goes back. For a server
 * that is already configured, the user can keep it, remove it or change its password.
 */
export async function offerServers(
  prompt: Prompt,
  servers: readonly ExternalServer[],
  answers: Answers,
  t: WizardTranslator,
  isFailing: LoginCheck,
): Promise<Answers | null> {
  let entries = parseServices(answers.with);
  const logins = [...(answers.logins ?? [])];
  for (const server of servers) {
    const answer = await prompt.choose(buildServerQuestion(server, entries, t));
    if (answer === null) return null;
    if (answer === "unchanged") continue;
    entries = entries.filter((entry) => getEntryName(entry) !== server.name);
    if (answer === "remove") continue;
    entries.push(server);
    if (!getService(server.name).hasLogin) continue;
    const login = await askLogin(prompt, server, t, isFailing);
    if (login === null) return null;
    logins.unshift(login);
  }
  return { ...answers, with: formatServices(entries), ...(logins.length > 0 && { logins }) };
}

function buildServerQuestion(
  { name, address }: ExternalServer,
  entries: readonly ServiceEntry[],
  t: WizardTranslator,
): SubPromptQuestion {
  const { title, hasLogin } = getService(name);
  const values = { title, address };
  if (hasService(listExternalServers(entries), name))
    return {
      message: t("serverKeepAsk", values),
      choices: [
        { text: "unchanged", label: t("serverYes"), note: t("serverYesNote") },
        ...(hasLogin ? [{ text: "use", label: t("serverRetype"), note: "" }] : []),
        { text: "remove", label: t("serverNo"), note: t("serverRemoveNote") },
      ],
    };
  const yes = { text: "use", label: t("serverYes"), note: t("serverYesNote") };
  const no = { text: "unchanged", label: t("serverNo"), note: t("serverNoNote", values) };
  return { message: t("serverAsk", values), choices: hasService(entries, name) ? [yes, no] : [no, yes] };
}

/** Returns the server with the typed password. Null means that the user has gone back. */
async function askLogin(
  prompt: Prompt,
  { password: _, ...server }: ExternalServer,
  t: WizardTranslator,
  isFailing: LoginCheck,
): Promise<ExternalServer | null> {
  const values = { title: getService(server.name).title, address: server.address };
  const choices = [
    { text: "again", label: t("serverRetype"), note: "" },
    { text: "keep", label: t("serverAnyway"), note: t("serverAnywayNote") },
  ];
  for (;;) {
    const password = await prompt.askSecret(t("serverPassword", values), null);
    const login = password === null ? server : { ...server, password };
    if (!(await isFailing(login))) return login;
    const answer = await prompt.choose({ message: t("serverLoginFailed", values), choices });
    if (answer !== "again") return answer === null ? null : login;
  }
}
