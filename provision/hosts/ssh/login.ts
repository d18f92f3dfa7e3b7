/** Tries the ways to log in: keys with their certificates, the agent, keys with a passphrase, a password. */
import { type StormLabError, verbatim } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import type { FileSystem } from "../../../src/runtime/index.ts";
import { formatKeyCopy, formatTarget, loginRefusedError } from "./errors.ts";
import { openAgent, parsePrivateKey, readCertificates, readIdentities } from "./identities.ts";
import type { LoginTry, ParsedKey, SshLibrary } from "./library.ts";
import { toCertifiedKey } from "./library-internals.ts";
import type { Target } from "./resolved-target.ts";

export interface Secret {
  readonly kind: "password" | "passphrase";
  /** `user@host` for a password, the key's file for a passphrase. */
  readonly of: string;
  /** The attempt's number, starting at 1. A higher number means that the previous secret was wrong. */
  readonly attempt: number;
  /** The command that authorizes the user's key. Set only for the first password after the host has refused a key. */
  readonly keyCopyCommand?: string;
}

/** Prompts for a password or passphrase. Resolves to null if the user provides none. */
export type AskSecret = (secret: Secret) => Promise<string | null>;

export interface Login {
  /**
   * Returns the next login attempt, or false if none is left. `accepted` lists the host's methods, or is null at first.
   */
  next(accepted: readonly string[] | null): Promise<LoginTry | false>;
  createRefusedError(): StormLabError;
}

const passwordsMax = 3;

export function prepareLogin(library: SshLibrary, fs: FileSystem, target: Target, ask: AskSecret): Login {
  const username = target.user;
  const tried: Text[] = [];
  let accepted: readonly string[] = [];
  let hasTriedKey = false;
  const tries = generateAttempts();
  return {
    next: async (methods) => {
      accepted = methods ?? accepted;
      const { value, done } = await tries.next();
      return done === true ? false : value;
    },
    createRefusedError: () => loginRefusedError(target, tried, accepted),
  };

  async function* generateAttempts(): AsyncGenerator<LoginTry, void> {
    // The `none` method is expected to fail, which makes the host list the methods that it accepts.
    yield { type: "none", username };
    for (const method of new Set(target.methods.map((each) => each.replace("keyboard-interactive", "password")))) {
      if (method === "password") yield* generatePasswordAttempts();
      if (method === "publickey" && accepted.includes(method)) yield* generateKeyAttempts();
    }
  }

  async function* generateKeyAttempts(): AsyncGenerator<LoginTry, void> {
    const identities = await readIdentities(library, fs, target);
    for (const { file, key, isLocked } of identities) {
      if (key !== null) yield* offerKey(file, key);
      // A public key only selects one of the agent's keys.
      else if (!isLocked && !file.endsWith(".pub"))
        tried.push({ en: `${file} (not a usable key)`, zh: `${file}（密钥不可用）` });
    }
    const agent = await openAgent(library, target, identities);
    if (agent !== null) {
      tried.push(verbatim("ssh-agent"));
      yield { type: "agent", username, agent };
    }
    for (const { file, text } of identities.filter(({ isLocked }) => isLocked)) {
      const passphrase = await ask({ kind: "passphrase", of: file, attempt: 1 });
      const key = passphrase === null ? null : parsePrivateKey(library, text, passphrase);
      if (key !== null) yield* offerKey(file, key);
      else tried.push({ en: `${file} (protected by a passphrase)`, zh: `${file}（有口令保护）` });
    }
  }

  async function* offerKey(file: string, key: ParsedKey): AsyncGenerator<LoginTry, void> {
    hasTriedKey = true;
    tried.push(verbatim(file));
    yield { type: "publickey", username, key };
    for (const certificate of await readCertificates(fs, target, file, key)) {
      tried.push(verbatim(certificate.file));
      for (const type of certificate.types)
        yield { type: "publickey", username, key: toCertifiedKey(key, type, certificate.blob) };
    }
  }

  async function* generatePasswordAttempts(): AsyncGenerator<LoginTry, void> {
    for (let attempt = 1; attempt <= passwordsMax; attempt++) {
      const isPlain = accepted.includes("password");
      if (!isPlain && !accepted.includes("keyboard-interactive")) return;
      const advice = hasTriedKey && attempt === 1 ? { keyCopyCommand: formatKeyCopy(target) } : {};
      const password = await ask({ kind: "password", of: formatTarget(target), attempt, ...advice });
      if (password === null) return;
      if (attempt === 1) tried.push({ en: "the password", zh: "密码" });
      if (isPlain) yield { type: "password", username, password };
      else
        yield {
          type: "keyboard-interactive",
          username,
          prompt: (_name, _instructions, _language, prompts, finish) => finish(prompts.map(() => password)),
        };
    }
  }
}
