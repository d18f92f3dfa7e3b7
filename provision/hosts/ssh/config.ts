/** Reads a user's `~/.ssh/config` for one host, like ssh. */
import { wildcardsToRegExp } from "../../../src/platform/base/wildcards.ts";

/** What happens to an unknown host key: `yes` refuses it, `ask` prompts, and the other two accept it. */
export type StrictHostKeyChecking = "yes" | "ask" | "accept-new" | "no";

export interface SshConfig {
  readonly hostName?: string;
  readonly user?: string;
  readonly port?: number;
  readonly proxyJump?: string;
  readonly hostKeyAlias?: string;
  readonly identityAgent?: string;
  readonly hashKnownHosts?: boolean;
  readonly strictHostKeyChecking?: StrictHostKeyChecking;
  /** Parsed only so that errors can say that it is unsupported. */
  readonly proxyCommand?: string;
  readonly userKnownHostsFiles?: readonly string[];
  readonly identityFiles: readonly string[];
  readonly certificateFile?: string;
  readonly identitiesOnly?: string;
  readonly pubkeyAuthentication?: string;
  readonly preferredAuthentications?: string;
}

/** The contents of included files, keyed by the argument of their `Include` line. */
export type IncludedTexts = ReadonlyMap<string, readonly string[]>;

/** The maximum `Include` depth, as in OpenSSH. */
const includesDeep = 16;
/** The values of StrictHostKeyChecking, with the synonyms that OpenSSH accepts. */
const checkingModes = new Map<string, StrictHostKeyChecking>([
  ["yes", "yes"],
  ["true", "yes"],
  ["ask", "ask"],
  ["accept-new", "accept-new"],
  ["no", "no"],
  ["off", "no"],
  ["false", "no"],
]);

/** Parses the settings for `host`. The first value of a key wins, except that identity files accumulate. */
export function readSshConfig(text: string, host: string, included: IncludedTexts = new Map()): SshConfig {
  const values = new Map<string, readonly string[]>();
  const identityFiles: string[] = [];
  readLines(text, 0);
  const strictHostKeyChecking = checkingModes.get(values.get("stricthostkeychecking")?.[0]?.toLowerCase() ?? "");
  return {
    identityFiles,
    ...(strictHostKeyChecking === undefined ? {} : { strictHostKeyChecking }),
    ...pickSetting("hostName", "hostname"),
    ...pickSetting("user", "user"),
    ...pickSetting("proxyJump", "proxyjump"),
    ...pickSetting("hostKeyAlias", "hostkeyalias"),
    ...pickSetting("identityAgent", "identityagent"),
    ...pickSetting("certificateFile", "certificatefile"),
    ...pickSetting("identitiesOnly", "identitiesonly"),
    ...pickSetting("pubkeyAuthentication", "pubkeyauthentication"),
    ...pickSetting("preferredAuthentications", "preferredauthentications"),
    ...pickSetting("proxyCommand", "proxycommand"),
    ...parsePort(values.get("port")),
    ...(values.has("hashknownhosts") ? { hashKnownHosts: values.get("hashknownhosts")?.[0] === "yes" } : {}),
    ...(values.has("userknownhostsfile") ? { userKnownHostsFiles: values.get("userknownhostsfile") ?? [] } : {}),
  };

  function readLines(lines: string, depth: number): void {
    let applies = true;
    for (const { key, args } of parseSettings(lines)) {
      if (key === "host") applies = matchesPatterns(host, args);
      else if (key === "match") applies = matchApplies(args, host, values.get("hostname")?.[0]?.replaceAll("%h", host));
      else if (!applies) continue;
      else if (key === "include" && depth < includesDeep) {
        for (const pattern of args) for (const inner of included.get(pattern) ?? []) readLines(inner, depth + 1);
      } else if (key === "identityfile") identityFiles.push(...args.slice(0, 1));
      else if (!values.has(key)) values.set(key, args);
    }
  }

  function pickSetting(name: keyof SshConfig, key: string): Partial<SshConfig> {
    const args = values.get(key);
    return args === undefined ? {} : { [name]: args.join(" ") };
  }
}

/** Returns the arguments of all `Include` lines, for any host. */
export function listIncludes(text: string): string[] {
  return parseSettings(text).flatMap(({ key, args }) => (key === "include" ? args : []));
}

/** Patterns may contain `*` and `?`. A matching pattern that begins with `!` excludes the name. */
export function matchesPatterns(name: string, patterns: readonly string[]): boolean {
  const matches = (pattern: string): boolean => wildcardsToRegExp(pattern).test(name);
  const isRuledOut = patterns.some((pattern) => pattern.startsWith("!") && matches(pattern.slice(1)));
  return !isRuledOut && patterns.some((pattern) => !pattern.startsWith("!") && matches(pattern));
}

function parseSettings(text: string): { key: string; args: string[] }[] {
  return text.split("\n").flatMap((line) => {
    const [, key, rest = ""] = /^\s*([A-Za-z]+)(?:\s*=\s*|\s+)(.*?)\s*$/.exec(line) ?? [];
    if (key === undefined) return [];
    const args = [...rest.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? "");
    const comment = args.findIndex((arg) => arg.startsWith("#"));
    return [{ key: key.toLowerCase(), args: comment < 0 ? args : args.slice(0, comment) }];
  });
}

/** Evaluates a `Match` line. `hostName` is `host` after any `HostName` setting. Unsupported criteria never match. */
function matchApplies(
  [keyword = "", patterns = "", ...more]: readonly string[],
  host: string,
  hostName = host,
): boolean {
  const criterion = keyword.toLowerCase();
  if (criterion === "all") return true;
  let name: string | null = null;
  if (criterion === "host") name = hostName;
  else if (criterion === "originalhost") name = host;
  return name !== null && more.length === 0 && matchesPatterns(name, patterns.split(","));
}

function parsePort(argv: readonly string[] | undefined): { port?: number } {
  const port = Number(argv?.[0]);
  return Number.isInteger(port) && port > 0 && port < 65536 ? { port } : {};
}
