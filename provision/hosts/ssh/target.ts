/**
 * Decides where and as whom to log in: the values of cluster.yaml, completed by the user's ssh
 * configuration, like `ssh NAME`.
 */
import { join } from "../../../src/platform/base/paths.ts";
import { type Runtime, systemFeatures } from "../../../src/runtime/index.ts";
import type { SshConfig } from "./config.ts";
import { expandHome, loadHostConfig } from "./config-files.ts";
import { jumpLoopError } from "./errors.ts";
import type { Target } from "./resolved-target.ts";

export interface SshEntry {
  /** An address, a name, or a `Host` of the user's ~/.ssh/config, which fills in absent values. */
  readonly address: string;
  readonly port?: number | undefined;
  readonly user?: string | undefined;
  readonly identityFiles?: readonly string[];
  /** The jump host as `user@host:port`, or a comma-separated chain of them. `none` connects directly. */
  readonly jump?: string | undefined;
}

/** The user of this machine. */
export interface LocalUser {
  readonly name: string;
  readonly home: string;
  /** The value of SSH_AUTH_SOCK. */
  readonly agentSocket?: string | undefined;
}

const defaultPort = 22;
const jumpsMax = 8;
const usualIdentities = ["id_ed25519", "id_ecdsa", "id_rsa"];
const usualKnownHosts = ["~/.ssh/known_hosts", "~/.ssh/known_hosts2"];
/** The address of the ssh-agent service of Windows, which sets no SSH_AUTH_SOCK. */
const windowsAgentPipe = String.raw`\\.\pipe\openssh-ssh-agent`;
const systemKnownHosts = "/etc/ssh/ssh_known_hosts";
/** The values of UserKnownHostsFile that stand for no file. `NUL` is the null device of Windows. */
const noFile = /^(?:\/dev\/null|none|(?:\\\\\.\\)?nul)$/i;

export async function resolveTarget(
  runtime: Pick<Runtime, "fs" | "processes">,
  me: LocalUser,
  entry: SshEntry,
  jumps = 0,
): Promise<Target> {
  if (jumps > jumpsMax) throw jumpLoopError(entry.address);
  const config = await loadHostConfig(runtime, me.home, entry);
  const host = config.hostName?.replaceAll("%h", entry.address).replaceAll("%%", "%") ?? entry.address;
  const port = entry.port ?? config.port ?? defaultPort;
  const user = entry.user ?? config.user ?? me.name;
  const expandPath = (text: string): string => {
    const values: Readonly<Record<string, string>> = {
      h: host,
      n: entry.address,
      p: `${port}`,
      r: user,
      u: me.name,
      d: me.home,
    };
    return expandHome(text, me.home)
      .replaceAll(/%([hnprud%])/g, (_, letter: string) => values[letter] ?? "%")
      .replaceAll(/\$\{(\w+)\}/g, (whole, name: string) => runtime.processes.environment[name] ?? whole);
  };
  const named = [...(entry.identityFiles ?? []), ...config.identityFiles];
  const identityFiles = named.length > 0 ? named : usualIdentities.map((name) => join("~", ".ssh", name));
  const userFiles = config.userKnownHostsFiles ?? usualKnownHosts;
  const [firstFile = "none"] = userFiles;
  return {
    name: entry.address,
    host,
    port,
    user,
    identityFiles: [...new Set(identityFiles.map(expandPath))],
    certificateFiles: config.certificateFile === undefined ? [] : [expandPath(config.certificateFile)],
    identitiesOnly: /^(?:yes|true)$/i.test(config.identitiesOnly ?? ""),
    agentSocket: findAgentSocket(config, me, expandPath),
    methods: listMethods(config),
    partlyReadFile: config.partlyReadFile,
    keyName: config.hostKeyAlias ?? host,
    keyPort: config.hostKeyAlias === undefined ? port : defaultPort,
    knownHostsFiles: [...userFiles.filter((file) => !noFile.test(file)).map(expandPath), systemKnownHosts],
    discardingFile: noFile.test(firstFile) ? firstFile : null,
    hashKnownHosts: config.hashKnownHosts === true,
    strictHostKeyChecking: config.strictHostKeyChecking ?? "ask",
    through: await resolveLastJump(runtime, me, entry.jump ?? config.proxyJump, jumps),
    hasProxyCommand: config.proxyCommand !== undefined && config.proxyCommand !== "none",
  };
}

/** Resolves the last jump host of the chain, which connects directly to the target. */
async function resolveLastJump(
  runtime: Pick<Runtime, "fs" | "processes">,
  me: LocalUser,
  list: string | undefined,
  jumps: number,
): Promise<Target | null> {
  const names = list?.split(",").map((name) => name.trim()) ?? [];
  const last = names.pop();
  if (last === undefined || last === "" || last === "none") return null;
  const [, user, host = last, port] = /^(?:ssh:\/\/)?(?:([^@]+)@)?(\[[^\]]+\]|[^:]+)(?::(\d+))?$/.exec(last) ?? [];
  const entry: SshEntry = {
    address: host.replaceAll(/[[\]]/g, ""),
    user,
    port: port === undefined ? undefined : Number(port),
    jump: names.length === 0 ? undefined : names.join(","),
  };
  return resolveTarget(runtime, me, entry, jumps + 1);
}

function findAgentSocket(config: SshConfig, me: LocalUser, path: (text: string) => string): string | null {
  const { identityAgent = "SSH_AUTH_SOCK" } = config;
  if (identityAgent === "none") return null;
  if (identityAgent !== "SSH_AUTH_SOCK") return path(identityAgent);
  return me.agentSocket ?? (systemFeatures.hasUnixSockets ? null : windowsAgentPipe);
}

function listMethods({ preferredAuthentications = "publickey,password", pubkeyAuthentication = "" }: SshConfig) {
  const usesKeys = !/^(?:no|false)$/i.test(pubkeyAuthentication);
  return preferredAuthentications.split(",").filter((method) => usesKeys || method !== "publickey");
}
