/**
 * Finds secrets, such as passwords, tokens and keys, by their names. This one list serves everything that people read:
 * answers, logs, reports. Keys of Storm's configuration are marked where they are declared, in `src/storm/conf/keys`.
 * A harmless word may be hidden by mistake; a secret must never be shown.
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
/** `a.password`, `"apiToken"`, `--db-password`, `-Dx.trustStorePassword`. JSON within JSON has `\"`. */
const key = `[\\w.-]*(?:${names})[\\w.-]*`;
const quoted = `\\\\"(?:[^"\\\\]|\\\\\\\\.)*\\\\"|"(?:[^"\\\\]|\\\\.)*"|'[^']*'`;
const value = `${quoted}|\\[[^\\]]*\\]|\\{[^}]*\\}|[^,}&\\n]+`;
const keyWithValue = new RegExp(`((?:^|[^\\w.-])${key}(?:\\\\?["'])?[ \\t]*[:=：＝][ \\t]*)(${value})`, "gim");
const option = new RegExp(`(\\s--?${key}[ \\t]+)(${quoted}|[^\\s-]\\S*)`, "gi");
/** A list, a mapping or a text on the lines below its key. */
const block = new RegExp(
  `^([ \\t]*)(["']?${key}["']?[ \\t]*:[ \\t]*[|>]?[+-]?[ \\t]*)$((?:\\n(?:\\1[ \\t]+|\\1- ).*|\\n[ \\t]*$)+)`,
  "gim",
);
/** A log may begin in the middle of a key, and still show its end. */
const privateKey =
  /-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)|^[^-]*-----END [A-Z ]*PRIVATE KEY-----/g;
/** JSON web tokens; those of GitHub, Amazon and Slack say what they are. */
const knownToken =
  /\beyJ[\w-]+\.[\w-]+\.[\w-]*|\bgh[pousr]_\w{16,}|\bgithub_pat_\w+|\bA[KS]IA[0-9A-Z]{16}\b|\bxox[a-z]-[\w-]+/g;
const bearer = /\b(Bearer|Basic)\s+[\w.~+/=-]+/g;
const digest = /\b(digest:[^:\s"]+:)[^\s",]+/g;
/** `scheme://user:password@host`: all but the password is told. */
const inAddress = /(\w+:\/\/[^/\s"':@]*:)[^/\s"']+@/g;
/** Without a password, the user of a web address is often a token. */
const inWebAddress = /(\bhttps?:\/\/)[^/\s"':]+@/g;

export function isSecretName(name: string): boolean {
  return secretName.test(name);
}

/** A password is the kind of secret that people choose themselves, so it may be a plain number. */
export function isPasswordName(name: string): boolean {
  return passwordName.test(name);
}

/** `secrets` are hidden wherever they stand. */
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

/** Shorter values, numbers and YAML's own words occur in many places by chance. */
const secretLengthMin = 6;

/** Returns the values of a configuration's secret keys: a log may show them without their key. */
export function findSecrets(text: string): string[] {
  const values = [...text.matchAll(keyWithValue)].map(([, , found = ""]) =>
    found.trim().replace(/^(["'])(.*)\1$/, "$2"),
  );
  return values.filter((found) => found.length >= secretLengthMin && !/^[\d.]+$/.test(found));
}
