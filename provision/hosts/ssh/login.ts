/** Tries the ways to log in, in ssh's order: keys, the agent, keys with a passphrase, the password. */
import type { StormLabError } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import type { FileSystem } from "../../../src/runtime/index.ts";
import { readText } from "./config-files.ts";
import { formatKeyCopy, formatTarget, loginRefusedError } from "./errors.ts";
import type { LoginTry, ParsedKey, SshLibrary } from "./library.ts";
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
    const locked: string[] = [];
    for (const file of target.identityFiles) {
      const text = await readText(fs, file);
      if (text === "" || !accepted.includes("publickey")) continue;
      const key = parsePrivateKey(library, text);
      if (key !== null) yield createKeyAttempt(file, key);
      else if (isLocked(library, text)) locked.push(file);
      else tried.push({ en: `${file} (not a usable key)`, zh: `${file}（密钥不可用）` });
    }
    if (target.agentSocket !== null && accepted.includes("publickey") && (await fs.stat(target.agentSocket)) !== null) {
      tried.push(toUntranslatedText("ssh-agent"));
      yield { type: "agent", username, agent: target.agentSocket };
    }
    for (const file of locked) {
      const passphrase = await ask({ kind: "passphrase", of: file, attempt: 1 });
      const key = passphrase === null ? null : parsePrivateKey(library, await readText(fs, file), passphrase);
      if (key !== null) yield createKeyAttempt(file, key);
      else tried.push({ en: `${file} (protected by a passphrase)`, zh: `${file}（有口令保护）` });
    }
    yield* generatePasswordAttempts();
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

  function createKeyAttempt(file: string, key: ParsedKey): LoginTry {
    hasTriedKey = true;
    tried.push(toUntranslatedText(file));
    return { type: "publickey", username, key };
  }
}

function toUntranslatedText(text: string): Text {
  return { en: text, zh: text };
}

function parsePrivateKey({ utils }: SshLibrary, text: string, passphrase?: string): ParsedKey | null {
  const parsed = utils.parseKey(text, passphrase);
  const key = Array.isArray(parsed) ? parsed[0] : parsed;
  return key === undefined || key instanceof Error || !key.isPrivateKey() ? null : key;
}

function isLocked({ utils }: SshLibrary, text: string): boolean {
  const parsed = utils.parseKey(text);
  return parsed instanceof Error && /encrypted/i.test(parsed.message);
}
