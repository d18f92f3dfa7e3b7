/** Sets up a login without a password, like `ssh-keygen` and `ssh-copy-id`: the host gets our public key. */

import { defineError, exitCodes, isStormLabError, quoteTypedArg } from "../../../src/platform/base/index.ts";
import { dirname, join } from "../../../src/platform/base/paths.ts";
import type { Runtime } from "../../../src/runtime/index.ts";
import { runTool } from "../../../src/software/index.ts";
import { readText } from "./config-files.ts";
import { writeRefusedError } from "./errors.ts";
import { parsePrivateKey } from "./identities.ts";
import { loadSshLibrary } from "./library.ts";
import type { AskSecret } from "./login.ts";
import { openSshHost, type SshHostOptions } from "./ssh-host.ts";
import { resolveTarget } from "./target.ts";

export interface KeySetup {
  /** False if key-based login already worked. */
  readonly isNew: boolean;
  /** The line in authorized_keys. */
  readonly publicKey: string;
}

/** $1: the key without its comment. The whole line is on standard input. sshd requires these modes. */
const addScript = `cd && umask 077 && mkdir -p .ssh && touch .ssh/authorized_keys || exit 1
chmod 700 .ssh && chmod 600 .ssh/authorized_keys || exit 1
grep -qF -- "$1" .ssh/authorized_keys && exit 0
[ -z "$(tail -c 1 .ssh/authorized_keys)" ] || echo >>.ssh/authorized_keys
cat >>.ssh/authorized_keys`;

/**
 * Installs the user's public key on a host, asking for a password at most once. A second call changes nothing. Rejects
 * when the host does not accept the key afterwards.
 */
export async function setUpKeys(options: SshHostOptions): Promise<KeySetup> {
  const { runtime } = options;
  const target = await resolveTarget(runtime, options.localUser, options);
  const publicKey = await ensurePublicKey(runtime, target.identityFiles, options.localUser.home);
  const byKey: SshHostOptions = { ...options, askSecret: restrictToPassphrases(options.askSecret) };
  if (await canLogIn(byKey)) return { isNew: false, publicKey };
  {
    await using host = await openSshHost(options);
    const bare = publicKey.split(" ", 2).join(" ");
    const { code, stderr } = await host.run(["sh", "-c", addScript, "sh", bare], { input: `${publicKey}\n` });
    if (code !== 0) throw writeRefusedError(host.name, "~/.ssh/authorized_keys", stderr.trim());
  }
  await using _ = await openSshHost(byKey);
  return { isNew: true, publicKey };
}

async function canLogIn(options: SshHostOptions): Promise<boolean> {
  try {
    await using _ = await openSshHost(options);
    return true;
  } catch (error) {
    if (isStormLabError(error, "SL-HOST-LOGIN")) return false;
    throw error;
  }
}

function restrictToPassphrases(ask: AskSecret | undefined): AskSecret {
  return async (secret) => (secret.kind === "passphrase" && ask !== undefined ? ask(secret) : null);
}

/** Returns the user's first public key, and generates a key pair if there is none. */
async function ensurePublicKey(runtime: Runtime, identityFiles: readonly string[], home: string): Promise<string> {
  for (const file of identityFiles) {
    const key = await readPublicKey(runtime, file);
    if (key !== null) return key;
  }
  const file = identityFiles[0] ?? join(home, ".ssh", "id_ed25519");
  await runtime.fs.makeDirectory(dirname(file));
  await runTool(runtime, "ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-f", file]);
  const key = await readPublicKey(runtime, file);
  if (key === null) throw noUserKeyError(file);
  return key;
}

async function readPublicKey({ fs }: Runtime, file: string): Promise<string | null> {
  const text = await readText(fs, file);
  if (text === "") return null;
  const beside = (await readText(fs, `${file}.pub`)).trim();
  if (beside !== "") return beside;
  if (file.endsWith(".pub")) return text.trim();
  const key = parsePrivateKey(await loadSshLibrary(), text);
  return key === null ? null : `${key.type} ${key.getPublicSSH().toString("base64")}`;
}

const noUserKeyError = defineError({
  code: "SL-HOST-OWN-KEY",
  meaning: {
    en: "Passwordless login requires an SSH key, but none was found and none could be generated.",
    zh: "免密登录需要 SSH 密钥，但未找到密钥，也无法自动生成。",
  },
  hint: { en: "Generate one with `ssh-keygen -t ed25519`.", zh: "请用 `ssh-keygen -t ed25519` 生成密钥。" },
  exitCode: exitCodes.access,
  describe: (file: string) => ({
    what: {
      en: `no SSH key found at ${file}, and none could be generated`,
      zh: `未在 ${file} 找到 SSH 密钥，也无法自动生成`,
    },
    why: {
      en: "ssh-keygen is not installed or cannot write to that location",
      zh: "未安装 ssh-keygen，或没有该位置的写权限",
    },
    hint: {
      en: `install the openssh-client package if it is missing, then run: ssh-keygen -t ed25519 -f ${quoteTypedArg(file)}`,
      zh: `如果没有 openssh-client 软件包，先安装它，然后运行：ssh-keygen -t ed25519 -f ${quoteTypedArg(file)}`,
    },
  }),
});
