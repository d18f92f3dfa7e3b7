/**
 * Finds secrets, such as passwords, tokens and keys, by their names. The same rules apply to responses, logs and
 * reports. Keys of Storm's configuration are marked where they are declared, in `src/storm/conf/keys`. A harmless word
 * may be hidden by mistake; a secret must never be shown.
 */

/** The text shown in place of a secret; Storm's own logs use it, too. */
export const hiddenText = "*****";

/** `mima` is the pinyin of 密码. */
const passwordNames = "pass(?:word|wd|phrase)|pwd|密码|口令|mima";
const passwordName = new RegExp(passwordNames, "i");
/** `auth` alone is a secret; `auth.scheme` and `auth.user` are not. */
const names =
  `${passwordNames}|[密秘私]钥|令牌|` +
  "secret|(?<!by)pass(?![a-z])|token(?!iz)|cred(?:s|ential)|cookie|signature|private[._-]?key|access[._-]?key|" +
  "api[._-]?key|auth[\\w.-]*payload|auth(?![\\w.-])|authorization|super(?:acl|digest)";
const secretName = new RegExp(names, "i");
/** Matches keys like `a.password`, `"apiToken"`, `--db-password` and `-Dx.trustStorePassword`. Nested JSON has `\"`. */
const key = `[\\w.-]*(?:${names})[\\w.-]*`;
const quoted = `\\\\"(?:[^"\\\\]|\\\\\\\\.)*\\\\"|"(?:[^"\\\\]|\\\\.)*"|'[^']*'`;
const value = `${quoted}|\\[[^\\]]*\\]|\\{[^}]*\\}|[^,}&\\n]+`;
const keyWithValue = new RegExp(`((?:^|[^\\w.-])${key}(?:\\\\?["'])?[ \\t]*[:=：＝][ \\t]*)(${value})`, "gim");
const option = new RegExp(`(\\s--?${key}[ \\t]+)(${quoted}|[^\\s-]\\S*)`, "gi");
/** Matches a secret key whose value is a list, a mapping or a string on the following lines. */
const block = new RegExp(
  `^([ \\t]*)(["']?${key}["']?[ \\t]*:[ \\t]*[|>]?[+-]?[ \\t]*)$((?:\\n(?:\\1[ \\t]+|\\1- ).*|\\n[ \\t]*$)+)`,
  "gim",
);
/** Matches a PEM private key, or just its end, because a log excerpt may start in the middle of one. */
const privateKey =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)|^[^-]*-----END [A-Z ]*PRIVATE KEY-----/g;
/** Matches JSON Web Tokens, and GitHub, AWS and Slack tokens, by their prefixes. */
const knownToken =
  /\beyJ[\w-]+\.[\w-]+\.[\w-]*|\bgh[pousr]_\w{16,}|\bgithub_pat_\w+|\bA[KS]IA[0-9A-Z]{16}\b|\bxox[a-z]-[\w-]+/g;
const bearer = /\b(Bearer|Basic)\s+[\w.~+/=-]+/g;
const digest = /\b(digest:[^:\s"]+:)[^\s",]+/g;
/** Matches `scheme://user:password@host`, of which only the password is hidden. */
const inAddress = /(\w+:\/\/[^/\s"':@]*:)[^/\s"']+@/g;
/** Matches `https://user@host`. A user name without a password is often a token. */
const inWebAddress = /(\bhttps?:\/\/)[^/\s"':]+@/g;

export function isSecretName(name: string): boolean {
  return secretName.test(name);
}

/** Returns true for a password key. Unlike generated secrets, a password may be a plain number. */
export function isPasswordName(name: string): boolean {
  return passwordName.test(name);
}

/** Masks the secrets recognized in `text`, and every occurrence of the values in `secrets`. */
export function redactSecrets(text: string, secrets: Iterable<string> = []): string {
  let redacted = text;
  for (const secret of secrets) redacted = redacted.replaceAll(secret, hiddenText);
  return redacted
    .replace(privateKey, hiddenText)
    .replace(knownToken, hiddenText)
    .replace(inAddress, `$1${hiddenText}@`)
    .replace(inWebAddress, `$1${hiddenText}@`)
    .replace(bearer, `$1 ${hiddenText}`)
    .replace(digest, `$1${hiddenText}`)
    .replace(block, `$1$2${hiddenText}`)
    .replace(keyWithValue, `$1${hiddenText}`)
    .replace(option, `$1${hiddenText}`);
}

/** Shorter values, numbers and YAML keywords are not searched for, because they also occur by chance. */
const secretLengthMin = 6;

/** Returns the values of a configuration's secret keys, so that they can also be masked where a log omits the key. */
export function findSecrets(text: string): string[] {
  const values = [...text.matchAll(keyWithValue)].map(([, , found = ""]) =>
    found.trim().replace(/^(["'])(.*)\1$/, "$2"),
  );
  return values.filter((found) => found.length >= secretLengthMin && !/^[\d.]+$/.test(found));
}
