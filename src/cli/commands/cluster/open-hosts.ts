/**
 * Opens the connections to a cluster's hosts, and asks the questions that a login may need.
 * Without a terminal nobody is asked, and no unknown host key is accepted.
 */
import { userInfo } from "node:os";
import { HostPool, type SshHostOptions } from "../../../../provision/index.ts";
import { localize } from "../../../platform/i18n/index.ts";
import type { Runtime } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { getCommandTranslator, warn } from "../texts.ts";
import { getAccessTranslator } from "./access-texts.ts";
import { canPrompt, confirm, promptSecret } from "./confirm.ts";

/** After this time the kernel reports that no machine in its own network has the address. */
const offAfterMs = 3000;

/** What the person has typed, by its login or key. A later connection of this process does not ask again. */
const answers = new Map<string, { readonly isPassword: boolean; readonly secret: string | null }>();

/**
 * `isReadOnly` is for commands that change nothing. A host that does not answer soon then counts as off,
 * and Ctrl-C ends the wait, since there is no work to finish.
 */
export function openHostsFor(context: CommandContext, runtime: Runtime, isReadOnly: boolean): HostPool {
  const t = getCommandTranslator(context);
  const { STORM_LAB_SSH_PASSWORD: password } = process.env;
  const mayAsk = canPrompt(context);
  // Hosts are connected at the same time, but a terminal can ask only one question at a time.
  let promptQueue: Promise<unknown> = Promise.resolve();
  const enqueuePrompt = <T>(question: () => Promise<T>): Promise<T> => {
    const answer = promptQueue.then(question);
    promptQueue = answer.catch(() => {});
    return answer;
  };
  return new HostPool({
    runtime,
    environment: process.env,
    localUser: getLocalUser(),
    ...(isReadOnly ? { offAfterMs, signal: context.interrupted } : {}),
    askSecret: async ({ kind, of, attempt }) => {
      if (kind === "password" && password !== undefined) return attempt === 1 ? password : null;
      const known = attempt === 1 ? answers.get(of)?.secret : undefined;
      if (known !== undefined || !mayAsk) return known ?? null;
      const answer = await enqueuePrompt(() => promptSecret(context, t(kind, { of })));
      answers.set(of, { isPassword: kind === "password", secret: answer });
      return answer;
    },
    onDirect: ({ messages }) =>
      warn(
        context,
        getAccessTranslator(context)("connectsDirectly", { reason: localize(context.globals.language, messages.what) }),
      ),
    acceptHostKey: async ({ host, type, fingerprint }) =>
      mayAsk && (await enqueuePrompt(() => confirm(context, t("newHostKey", { host, type, fingerprint })))),
  });
}

/** Returns the variable by which a child command logs in. It is absent unless all hosts have one password. */
export function getSshPasswordEnv(): Readonly<Record<string, string>> {
  const typed = new Set([...answers.values()].flatMap(({ isPassword, secret }) => (isPassword ? (secret ?? []) : [])));
  const password = process.env.STORM_LAB_SSH_PASSWORD ?? (typed.size === 1 ? [...typed][0] : undefined);
  return password === undefined ? {} : { STORM_LAB_SSH_PASSWORD: password };
}

/** The user of this machine, as SSH needs it. */
export function getLocalUser(): SshHostOptions["localUser"] {
  const { username: name, homedir } = userInfo();
  const { SSH_AUTH_SOCK: agentSocket = "", HOME: home = homedir } = process.env;
  return { name, home, agentSocket: agentSocket === "" ? undefined : agentSocket };
}
