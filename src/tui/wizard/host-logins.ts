/**
 * Logs in to the entered hosts, prompting for credentials and for unknown host keys. If a host accepts only a password,
 * it installs the public key there, as the tutorial recommends. With the user's consent, it also adds missing host
 * names on the hosts.
 */

import {
  canCreateFolder,
  findMissingNames,
  getHostName,
  type Host,
  type MissingNames,
  openSshHost,
  type ProvisionContext,
  parseHosts,
  type SshHostOptions,
  setUpKeys,
  toSshEntry,
  writeNames,
} from "../../../provision/index.ts";
import { compareText, exitCodes, isStormLabError, type StormLabError } from "../../platform/base/index.ts";
import { type Language, localize } from "../../platform/i18n/index.ts";
import { toProblemError } from "../../storm/health/index.ts";
import type { Answers } from "./answers.ts";
import { checkFirewalls } from "./firewall-check.ts";
import type { SubPrompt, SubPromptQuestion } from "./sub-prompt.ts";
import type { WizardTranslator } from "./texts.ts";

type LoginOptions = Required<Pick<SshHostOptions, "askSecret" | "acceptHostKey">>;
type NewKey = Parameters<LoginOptions["acceptHostKey"]>[0];

/** `left` means that the user went back to the previous question. */
export type ConnectResult = "reached" | "left" | { readonly fault: string };

export interface HostsOptions {
  readonly context: ProvisionContext;
  readonly localUser: SshHostOptions["localUser"];
  readonly language: Language;
  /** Host details that cannot be entered in the wizard. */
  readonly known: Parameters<typeof parseHosts>[1];
}

/** The maximum number of connection rounds, because each jump host may also have an unknown key. */
const roundsMax = 8;

export class HostLogins implements AsyncDisposable {
  readonly #options: HostsOptions;
  readonly #subPrompt: SubPrompt;
  readonly #t: WizardTranslator;
  #hosts: readonly Host[] = [];
  #password: string | null = null;

  constructor(options: HostsOptions, aside: SubPrompt, t: WizardTranslator) {
    this.#options = options;
    this.#subPrompt = aside;
    this.#t = t;
  }

  /** The hosts of the last successful connection. */
  get hosts(): readonly Host[] {
    return this.#hosts;
  }

  async reach(answers: Answers): Promise<ConnectResult> {
    await this[Symbol.asyncDispose]();
    const hosts = parseHosts(answers.hosts, this.#options.known) ?? [];
    const entries = hosts.map(toSshEntry);
    const options = entries.map((entry, index): SshHostOptions => {
      const { context, localUser } = this.#options;
      const name = getHostName({ name: `node${index + 1}`, spec: { hosts }, number: index + 1 });
      // Use the login folder as the home, so that connecting creates nothing on the host.
      return { ...entry, runtime: context.runtime, localUser, name, home: "." };
    });
    this.#subPrompt.showStatus(this.#t("hostsTrying", { hosts: answers.hosts }));
    const opened = await this.#logIn(options);
    if (!Array.isArray(opened)) return opened as ConnectResult;
    this.#hosts = opened;
    const unusable = await this.#checkSystems(entries.map(({ address }) => address));
    if (unusable !== null) return this.#closeAndReturn(opened, unusable);
    if ((await this.#shareHostNames(entries.map(({ address }) => address))) === "left") return "left";
    const {
      context: { runtime },
      language,
    } = this.#options;
    const addressed = opened.map((host, index) => ({ host, address: entries[index]?.address ?? host.address }));
    return (await checkFirewalls({ runtime, language }, addressed, this.#subPrompt, this.#t)) ? "reached" : "left";
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const before = this.#hosts;
    this.#hosts = [];
    await Promise.all(before.map((host) => host[Symbol.asyncDispose]()));
  }

  /** Returns those of the folders that can be created on every host, in the same order. */
  async filterCreatableHomes(paths: readonly string[]): Promise<string[]> {
    const could = await Promise.all(paths.map(async (path) => (await this.findRefusingHost(path)) === null));
    return paths.filter((_, index) => could[index]);
  }

  /** Returns the name of a host on which the folder cannot be created. Returns null if there is none. */
  async findRefusingHost(path: string): Promise<string | null> {
    const could = await Promise.all(this.#hosts.map((host) => canCreateFolder(host, path)));
    return this.#hosts.find((_, index) => could[index] === false)?.name ?? null;
  }

  async #logIn(options: readonly SshHostOptions[]): Promise<Host[] | ConnectResult> {
    const agreed = new Set<string>();
    const opened = options.map((): Host | StormLabError | null => null);
    for (let round = 0; round < roundsMax; round++) {
      const fresh = new Map<string, NewKey>();
      const acceptHostKey = async (key: NewKey): Promise<boolean> => {
        if (!agreed.has(key.fingerprint)) fresh.set(key.fingerprint, key);
        return agreed.has(key.fingerprint);
      };
      await Promise.all(
        options.map(async (one, index) => {
          if (opened[index] === null || isStormLabError(opened[index], "SL-HOST-KEY-UNKNOWN"))
            opened[index] = await openSshHost({ ...one, acceptHostKey }).catch(toStormLabError);
        }),
      );
      if (fresh.size === 0) break;
      if (!(await this.#confirmHostKeys([...fresh.values()].sort((one, other) => compareText(one.host, other.host)))))
        return this.#closeAndReturn(opened, "left");
      for (const fingerprint of fresh.keys()) agreed.add(fingerprint);
    }
    const problem = opened.find((one) => isStormLabError(one) && one.code !== "SL-HOST-LOGIN");
    if (isStormLabError(problem)) return this.#closeAndReturn(opened, this.#toFailure(problem));
    const locked = options.filter((_, index) => isStormLabError(opened[index]));
    const keys = locked.length === 0 ? "" : await this.#askLoginMethod(locked);
    if (keys === null) return this.#closeAndReturn(opened, "left");
    for (const [index, one] of options.entries()) {
      if (!isStormLabError(opened[index])) continue;
      opened[index] = await this.#enter(one, keys === "keys").catch(toStormLabError);
      const failed = opened[index];
      if (isStormLabError(failed)) return this.#closeAndReturn(opened, this.#toFailure(failed));
    }
    return opened as Host[];
  }

  /** Returns null if storm-lab can run on all hosts. */
  async #checkSystems(names: readonly string[]): Promise<ConnectResult | null> {
    const { context, language } = this.#options;
    const { findUnusableHosts } = await import("../../../provision/doctor/index.ts");
    const hosts = this.#hosts.map((host, index) => ({ host, name: names[index] ?? host.name }));
    const findings = await findUnusableHosts(context, hosts).catch(toStormLabError);
    if (isStormLabError(findings)) return this.#toFailure(findings);
    if (findings[0] === undefined) return null;
    const { what, why, hint } = toProblemError(findings[0], "", exitCodes.preflight).messages;
    return { fault: this.#t("hostFault", { what: what[language], why: why[language], hint: hint[language] }) };
  }

  /** Closes the connections, since the user must change the answer. */
  async #closeAndReturn(opened: readonly unknown[], answer: ConnectResult): Promise<ConnectResult> {
    this.#hosts = opened.filter((one): one is Host => one !== null && !isStormLabError(one));
    await this[Symbol.asyncDispose]();
    return answer;
  }

  #toFailure({ messages }: StormLabError): ConnectResult {
    const [what, why, hint] = [messages.what, messages.why, messages.hint].map((text) =>
      localize(this.#options.language, text),
    );
    return { fault: this.#t("hostFault", { what: what ?? "", why: why ?? "", hint: hint ?? "" }) };
  }

  async #confirmHostKeys(keys: readonly NewKey[]): Promise<boolean> {
    const t = this.#t;
    const answer = await this.#subPrompt.choose({
      message: t("newKeysAsk"),
      notes: keys.map(({ host, type, fingerprint }) => `${host}  ${type}  ${fingerprint}`),
      choices: [
        { text: "yes", label: t("newKeysYes"), note: t("newKeysYesNote") },
        { text: "no", label: t("newKeysNo"), note: "" },
      ],
      help: t("newKeysHelp"),
    });
    return answer === "yes";
  }

  #askLoginMethod(locked: readonly SshHostOptions[]): Promise<string | null> {
    const t = this.#t;
    return this.#subPrompt.choose({
      message: t("keysAsk"),
      notes: [t("keysMissing", { hosts: locked.map(({ address }) => address).join(", ") }), t("keysOtherUser")],
      choices: [
        { text: "keys", label: t("keysSetUp"), note: t("keysSetUpNote") },
        { text: "password", label: t("keysPassword"), note: t("keysPasswordNote") },
      ],
      help: t("keysHelp"),
    });
  }

  /** Reuses the password, because classroom hosts usually share one. Prompts again if a host rejects it. */
  async #enter(options: SshHostOptions, bringsKey: boolean): Promise<Host> {
    const askSecret: LoginOptions["askSecret"] = async ({ kind, of, attempt }) => {
      if (kind === "password" && attempt === 1 && this.#password !== null) return this.#password;
      const isWrong = kind === "password" && this.#password !== null;
      const message = this.#t(kind === "password" ? "passwordOf" : "passphraseOf", { of });
      const typed = await this.#subPrompt.askSecret(message, isWrong ? this.#t("passwordWrong") : null);
      if (kind === "password") this.#password = typed;
      return typed;
    };
    if (bringsKey) await setUpKeys({ ...options, askSecret });
    return openSshHost({ ...options, askSecret });
  }

  /** Makes the hosts resolve each other's names. Repeats until all do, or until the user skips this step. */
  async #shareHostNames(addresses: readonly string[]): Promise<"reached" | "left"> {
    const t = this.#t;
    // Names are required only if a host was entered by name. Hosts entered by IP address default to `nodeN`.
    const isNeeded = addresses.some((address) => !isAddress(address));
    const named = this.#hosts.map((host, index) => {
      const address = addresses[index] ?? "";
      return { host, name: isAddress(address) ? `node${index + 1}` : address };
    });
    for (;;) {
      const missing = await findMissingNames(named);
      const writable = missing.filter(({ mayWrite }) => mayWrite);
      if (missing.length === 0 || (writable.length === 0 && !isNeeded)) return "reached";
      const answer = await this.#subPrompt.choose(this.#buildNamesQuestion(missing, writable.length > 0, isNeeded));
      if (answer === null) return "left";
      if (answer === "leave") return "reached";
      if (answer === "write") await Promise.all(writable.map(writeNames));
      this.#subPrompt.showStatus(t("namesTrying"));
    }
  }

  #buildNamesQuestion(missing: readonly MissingNames[], isWritable: boolean, isNeeded: boolean): SubPromptQuestion {
    const t = this.#t;
    const lines = [...new Set(missing.flatMap((one) => one.lines))];
    const hosts = missing.map(({ host }) => host.name).join(", ");
    const go = isWritable
      ? { text: "write", label: t("namesWrite"), note: t("namesWriteNote") }
      : { text: "again", label: t("namesAgain"), note: t("namesAgainNote") };
    const leave = { text: "leave", label: t("namesLeave"), note: t(isNeeded ? "namesNeeded" : "namesLeaveNote") };
    return {
      message: t("namesAsk"),
      notes: [t(isWritable ? "namesMissing" : "namesByHand", { hosts }), ...lines.map((line) => `  ${line}`)],
      choices: [go, leave],
      help: t("namesHelp"),
    };
  }
}

/** Returns true if the text is an address, not a name. */
function isAddress(text: string): boolean {
  return /^[\d.]+$|:/.test(text);
}

function toStormLabError(error: unknown): StormLabError {
  if (isStormLabError(error)) return error;
  throw error;
}
