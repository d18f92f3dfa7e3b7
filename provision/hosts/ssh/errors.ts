/** The errors of reaching a host and working on it. */
import {
  defineError,
  exitCodes,
  hostFileError,
  quoteTypedArg,
  type StormLabError,
  suggest,
} from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import { getNetErrorCode, NetError } from "../../../src/runtime/index.ts";
import { hostConnectionError } from "../errors.ts";
import { hostsFile } from "./config-files.ts";
import { computeFingerprint, formatKnownHostName, type HostKey, type KnownHost } from "./known-hosts.ts";
import type { Target } from "./target.ts";
import { explainUnknownKey } from "./unknown-key-advice.ts";

/** Returns `user@host`, with the port when it is unusual. For an alias: `user@alias (address:port)`. */
export function formatTarget({ user, name, host, port }: Target): string {
  const address = port === 22 ? host : `${host}:${port}`;
  return name === host ? `${user}@${address}` : `${user}@${name} (${address})`;
}

/** Explanations for the connection errors of Node and ssh2. */
const causes: Readonly<Record<string, Text>> = {
  ECONNREFUSED: {
    en: "the machine answers, but no SSH server listens on this port",
    zh: "机器有应答，但这个端口上没有 SSH 服务器",
  },
  ENOTFOUND: { en: "no machine has this name", zh: "没有叫这个名字的机器" },
  EAI_AGAIN: {
    en: "the name could not be resolved: no name server answers",
    zh: "查不到这个名字：域名服务器没有应答",
  },
  ETIMEDOUT: {
    en: "no response (ETIMEDOUT): the machine may be off, suspended, at another address, or behind a firewall",
    zh: "没有响应（ETIMEDOUT）：机器可能已关机、被挂起、换了地址，或被防火墙挡住",
  },
  LOGIN_TIMEOUT: {
    en: "the port accepts the connection, but the login takes too long: the machine is paused or overloaded, or sshd waits for DNS",
    zh: "端口接受了连接，但登录超时：机器已暂停或负载过高，或者 sshd 在等待域名服务器（UseDNS）",
  },
  EHOSTUNREACH: {
    en: "no response (EHOSTUNREACH): the machine may be off, suspended, or at another address",
    zh: "没有响应（EHOSTUNREACH）：机器可能已关机、被挂起，或换了地址",
  },
  ECONNRESET: {
    en: "its SSH server closes each connection at once: it blocks your address for a while after failed logins, or it has too many logins",
    zh: "它的 SSH 服务器马上关闭了连接：登录失败几次后，它会暂时不让这个地址连接；或者同时登录的人太多",
  },
  ENETUNREACH: { en: "this machine has no route to that network", zh: "本机没有到那个网络的路由" },
};

export const hostUnreachableError = defineError({
  code: "SL-HOST-UNREACHABLE",
  meaning: {
    en: "A host cannot be reached by SSH: its name or address is wrong, its SSH server is down, or the network fails.",
    zh: "无法与主机建立 SSH 连接：主机名、地址、SSH 服务器或网络有问题。",
  },
  hint: { en: "Check whether ssh USER@HOST works from this machine.", zh: "看看从本机运行 ssh 用户名@主机 能否成功。" },
  exitCode: exitCodes.access,
  retriable: true,
  describe: (target: Target, cause: Error & { code?: unknown }) => {
    const isShutOut = /lost before handshake/i.test(cause.message);
    const failure = isShutOut ? "ECONNRESET" : getNetErrorCode(cause);
    const why = causes[failure] ?? {
      en: `the connection failed: ${cause.message}`,
      zh: `没能建立连接：${cause.message}`,
    };
    const tryIt = `ssh -p ${target.port} ${quoteTypedArg(`${target.user}@${target.name}`)} true`;
    return {
      what: { en: `${formatTarget(target)} cannot be reached by SSH`, zh: `无法通过 SSH 连接 ${formatTarget(target)}` },
      why,
      hint: target.hasProxyCommand
        ? {
            en: "your ssh configuration has a ProxyCommand for it, which storm-lab does not support: use ProxyJump instead",
            zh: "你的 ssh 配置为它写了 ProxyCommand，这里不支持：请改写成 ProxyJump",
          }
        : { en: `check whether this works: ${tryIt}`, zh: `看看这条命令能否成功：${tryIt}` },
      details: { failure },
      cause,
    };
  },
});

/** The reason code SSH_OPEN_ADMINISTRATIVELY_PROHIBITED (RFC 4254, 5.1). */
const prohibited = 1;
/** Maps the `strerror` texts in OpenSSH's forwarding failures to error codes. */
const failures: readonly (readonly [RegExp, string])[] = [
  [/refused/i, "ECONNREFUSED"],
  [/timed out/i, "ETIMEDOUT"],
  [/no route|unreachable/i, "EHOSTUNREACH"],
  [/name|address/i, "ENOTFOUND"],
];

/** `name` is the host that failed to connect to `address`. */
export function forwardFailedError(name: string, address: string, cause: Error & { reason?: unknown }): Error {
  if (cause.reason !== prohibited) {
    const [, code = "EHOSTUNREACH"] = failures.find(([pattern]) => pattern.test(cause.message)) ?? [];
    return new NetError(code, `connect ${code} ${address} from ${name}`);
  }
  return hostForwardError(name, address, cause);
}

export const jumpLoopError = defineError({
  code: "SL-HOST-JUMPS",
  meaning: {
    en: "The jump hosts for a host form a loop: each can be reached only through another one.",
    zh: "跳板机的配置形成了循环，无法到达目标主机。",
  },
  hint: {
    en: "in ~/.ssh/config, give the first jump host the line ProxyJump none, above any Host *",
    zh: "在 ~/.ssh/config 里给第一台跳板机写上 ProxyJump none，放在 Host * 之前",
  },
  exitCode: exitCodes.access,
  describe: (address: string) => ({
    what: { en: `the jump hosts for ${address} form a loop`, zh: `${address} 的跳板机形成了循环` },
    why: { en: "each of them can be reached only through another one", zh: "每台跳板机都要经过另一台才能到达" },
  }),
});

/** Returns the command that authorizes the user's key on the host. */
export function formatKeyCopy({ user, name, port }: Target): string {
  return `ssh-copy-id -p ${port} ${quoteTypedArg(`${user}@${name}`)}`;
}

export const loginRefusedError = defineError({
  code: "SL-HOST-LOGIN",
  meaning: { en: "A host refused every key and password that was tried.", zh: "主机拒绝了试过的所有密钥和密码。" },
  hint: {
    en: "Specify the right user and key, or copy your key there with ssh-copy-id. Its ~/.ssh must not be writable by others.",
    zh: "指定正确的用户名和密钥，或用 ssh-copy-id 把你的公钥复制到主机。主机上的 ~/.ssh 只能允许你本人写入。",
  },
  exitCode: exitCodes.access,
  describe: (target: Target, tried: readonly Text[], accepted: readonly string[]) => {
    const methods = accepted.join(", ");
    const copy = formatKeyCopy(target);
    return {
      what: { en: `${formatTarget(target)} refuses the login`, zh: `${formatTarget(target)} 拒绝登录` },
      why:
        tried.length === 0
          ? {
              en: `you have no key and no password for it; it accepts: ${methods}`,
              zh: `没有可用的密钥或密码；它接受：${methods}`,
            }
          : {
              en: `it refused all of these: ${tried.map(({ en }) => en).join(", ")}; it accepts: ${methods}`,
              zh: `这些都不行：${tried.map(({ zh }) => zh).join("、")}；它接受：${methods}`,
            },
      hint: {
        en: `check the user and key, and that only you can write to ~/.ssh on the host; or copy your key there: ${copy}`,
        zh: `检查用户名和密钥，并确认主机上的 ~/.ssh 只有你本人可以写入；或把你的公钥复制过去：${copy}`,
      },
    };
  },
});

const wrongHostKeyError = defineError({
  code: "SL-HOST-KEY-CHANGED",
  meaning: {
    en: "A host's key differs from the one in known_hosts, or was revoked. Nothing was sent to it.",
    zh: "主机密钥与已知的不一致，或已被吊销。storm-lab 没有向这台主机发送任何内容。",
  },
  hint: {
    en: "Ask the host's administrator. If the new key is right, remove the old one with the ssh-keygen command that is shown.",
    zh: "请向主机的管理员核实。如果新密钥无误，用显示的 ssh-keygen 命令从 known_hosts 删除旧密钥。",
  },
  exitCode: exitCodes.access,
});

/**
 * `owner` is the line in which known_hosts has the shown key for another host. That host has most likely taken over the
 * address, and deleting the known key would only hide the mix-up.
 */
export function hostKeyChangedError(
  target: Target,
  shown: HostKey,
  known: KnownHost,
  owner?: KnownHost,
): StormLabError {
  const { name: host } = target;
  const now = computeFingerprint(shown);
  const before = computeFingerprint(known.key);
  const name = formatKnownHostName(target.keyName, target.keyPort);
  const file = known.location.slice(0, known.location.lastIndexOf(":"));
  const removal = `ssh-keygen -f ${quoteTypedArg(file)} -R ${quoteTypedArg(name)}`;
  const details = { knownKey: known.location, removal, ...(owner && { ownerKey: owner.location }) };
  const what = {
    en: `the host key of ${host} has changed: it is now ${now} (${shown.type}), but ${known.location} has ${before}`,
    zh: `${host} 的主机密钥变了：现在是 ${now}（${shown.type}），而 ${known.location} 里是 ${before}`,
  };
  const check = {
    en: `Check that you use the address which "ip address" shows on ${host}; if not, correct it in ${hostsFile}.`,
    zh: `请确认你使用的地址就是 ${host} 上 ip address 显示的地址；如果不是，请在 ${hostsFile} 里改正。`,
  };
  if (owner !== undefined)
    return wrongHostKeyError({
      what,
      why: {
        en: `${owner.location} has this key for another host, so that host has taken over the address, or was cloned`,
        zh: `${owner.location} 里记录这个密钥属于另一台主机：它占用了这个地址，或者被克隆过`,
      },
      hint: suggest(
        {
          en: `${check.en} If ${host} is a new clone, copy the key from ${owner.location} over the one in \
${known.location}. Then run:   {0}`,
          zh: `${check.zh}如果 ${host} 是新克隆的，请用 ${owner.location} 的密钥替换 ${known.location} 的密钥。然后运行：   {0}`,
        },
        "storm-lab up",
      ),
      details,
    });
  return wrongHostKeyError({
    what,
    why: {
      en: "the address now belongs to another machine, the host was reinstalled, or somebody is impersonating it",
      zh: "这个地址现在属于另一台机器，或者主机重装过，也可能有人在冒充它",
    },
    hint: {
      en: `${check.en} If the address is right and the host was reinstalled, remove its old key:   ${removal}`,
      zh: `${check.zh}如果地址无误且主机重装过，请删除它的旧密钥：   ${removal}`,
    },
    details,
  });
}

export function hostKeyRevokedError(target: Target, shown: HostKey, known: KnownHost): StormLabError {
  return wrongHostKeyError({
    what: {
      en: `${target.name} shows the host key ${computeFingerprint(shown)}, but ${known.location} says that it is revoked`,
      zh: `${target.name} 出示的主机密钥 ${computeFingerprint(shown)} 已在 ${known.location} 里被吊销`,
    },
    why: {
      en: "others know the key, so anybody can pretend to be this machine",
      zh: "这个密钥已经泄露：谁都可能冒充这台机器",
    },
    hint: { en: "ask its administrator for a new host key", zh: "请它的管理员换一个主机密钥" },
  });
}

export const hostKeyUnknownError = defineError({
  code: "SL-HOST-KEY-UNKNOWN",
  meaning: {
    en: "A host is not in known_hosts, and you have not confirmed its host key.",
    zh: "首次连接这台主机，它的主机密钥还没有经过确认。",
  },
  hint: {
    en: "Compare the fingerprint with what ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub says on the host itself.",
    zh: "在主机上运行 ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub，与显示的指纹核对。",
  },
  exitCode: exitCodes.access,
  describe: (target: Target, shown: HostKey, hasAuthority: boolean) => ({
    what: {
      en: `the host key of ${target.name} has not been confirmed: ${computeFingerprint(shown)} (${shown.type})`,
      zh: `${target.name} 的主机密钥还没有经过确认：${computeFingerprint(shown)}（${shown.type}）`,
    },
    ...explainUnknownKey(target, shown, hasAuthority),
  }),
});

export function hostLostError(name: string, cause?: unknown): StormLabError {
  return hostConnectionError({
    what: { en: `the connection to ${name} broke`, zh: `到 ${name} 的连接断了` },
    why: { en: "the host or the network does not answer any more", zh: "那台主机或中间的网络不再应答" },
    hint: {
      en: "run the same command again when the host answers: it continues where it stopped",
      zh: "等主机应答后再运行同一条命令：会从中断处继续",
    },
    cause,
  });
}

export const hostBusyError = defineError({
  code: "SL-HOST-BUSY",
  meaning: {
    en: "A host accepts the login but starts no program: its SSH server allows no more sessions at once, or no commands.",
    zh: "可以登录主机，但无法运行程序：它的 SSH 服务器的会话数已达上限，或禁止运行命令。",
  },
  hint: {
    en: "raise MaxSessions in its /etc/ssh/sshd_config, then restart its SSH server",
    zh: "调大它的 /etc/ssh/sshd_config 里的 MaxSessions，然后重启它的 SSH 服务器",
  },
  exitCode: exitCodes.access,
  retriable: true,
  describe: (name: string, reason: string) => ({
    what: { en: `${name} accepts the login, but starts no program`, zh: `${name} 接受登录，但不启动程序` },
    why: {
      en: `its SSH server allows no more sessions at once, or none at all (${reason})`,
      zh: `它的 SSH 服务器的会话数已达上限，或禁止运行命令（${reason}）`,
    },
  }),
});

export const hostInterruptedError = defineError({
  code: "SL-HOST-INTERRUPTED",
  meaning: {
    en: "Ctrl-C interrupted the work on a host. The remote commands were stopped.",
    zh: "主机上的操作被 Ctrl-C 中断，相关的进程已经结束。",
  },
  hint: { en: "run the same command again: it continues where it stopped", zh: "再运行同一条命令：会从中断处继续" },
  exitCode: exitCodes.interrupted,
  describe: (name: string) => ({
    what: { en: `the work on ${name} was interrupted`, zh: `${name} 上的工作被中断了` },
    why: { en: "somebody pressed Ctrl-C", zh: "有人按了 Ctrl-C" },
  }),
});

export function fileRefusedError(
  name: string,
  path: string,
  reason: { readonly why: Text; readonly hint: Text },
): StormLabError {
  return hostFileError({
    what: { en: `${path} cannot be written on ${name}`, zh: `${name} 上无法写入 ${path}` },
    ...reason,
  });
}

/** `reason` is the host's error output. */
export function writeRefusedError(name: string, path: string, reason: string): StormLabError {
  if (/permission denied/i.test(reason))
    return fileRefusedError(name, path, {
      why: { en: "the user who logs in there may not write to this folder", zh: "登录的那个用户没有那里的写权限" },
      hint: {
        en: "ask the host's administrator to give the folder to this user (chown), or log in as another user",
        zh: "请那台主机的管理员把这个文件夹交给该用户（chown），或换一个用户登录",
      },
    });
  return fileRefusedError(name, path, {
    why: { en: `the host reports: ${reason}`, zh: `主机报错：${reason}` },
    hint: suggest(
      {
        en: "on that host, {0}   shows whether the disk is full; then run the command again",
        zh: "在那台主机上用 {0}   看磁盘是否已满，然后再运行这条命令",
      },
      "df -h",
    ),
  });
}

export function diskFullError(name: string, path: string, neededBytes: number, freeBytes: number): StormLabError {
  const [needed, left] = [neededBytes, freeBytes].map((bytes) => `${Math.ceil(bytes / 1e6)} MB`);
  return fileRefusedError(name, path, {
    why: {
      en: `the disk is full: the file needs ${needed}, but only ${left} are free`,
      zh: `磁盘满了：需要 ${needed}，只剩 ${left}`,
    },
    hint: {
      en: "free some space on that host, then run the command again",
      zh: "在那台主机上腾出空间，然后再运行这条命令",
    },
  });
}

const hostForwardError = defineError({
  code: "SL-HOST-FORWARD",
  meaning: {
    en: "storm-lab reaches a cluster through SSH port forwarding, but a jump host or a host of the cluster does not allow it.",
    zh: "连接集群要经过跳板机或集群里的某台主机，但它的 SSH 服务器不允许端口转发。",
  },
  hint: {
    en: "Set AllowTcpForwarding yes in the sshd_config of the host that is named, and look at PermitOpen there.",
    zh: "在错误信息里指出的那台主机的 sshd_config 里设置 AllowTcpForwarding yes，并看看 PermitOpen。",
  },
  exitCode: exitCodes.access,
  describe: (name: string, address: string, cause: Error & { reason?: unknown }) => ({
    what: { en: `${name} does not forward connections to ${address}`, zh: `${name} 不允许把连接转发到 ${address}` },
    why: { en: "its SSH server does not allow this", zh: "它的 SSH 服务器禁止端口转发" },
    hint: {
      en: "in its /etc/ssh/sshd_config, set AllowTcpForwarding yes and remove PermitOpen; then restart its SSH server",
      zh: "在它的 /etc/ssh/sshd_config 里设置 AllowTcpForwarding yes 并去掉 PermitOpen，然后重启它的 SSH 服务器",
    },
    cause,
  }),
});
