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
import type { Target } from "./resolved-target.ts";
import { explainUnknownKey } from "./unknown-key-advice.ts";

/** Returns `user@host`, with the port when it is unusual. For an alias: `user@alias (address:port)`. */
export function formatTarget({ user, name, host, port }: Target): string {
  const address = port === 22 ? host : `${host}:${port}`;
  return name === host ? `${user}@${address}` : `${user}@${name} (${address})`;
}

/** Explanations for the connection errors of Node and ssh2. */
const causes: Readonly<Record<string, Text>> = {
  ECONNREFUSED: {
    en: "the machine is reachable, but no SSH server is listening on this port",
    zh: "机器可达，但该端口上没有 SSH 服务器在监听",
  },
  ENOTFOUND: { en: "the host name was not found", zh: "未找到该主机名" },
  EAI_AGAIN: {
    en: "the host name could not be resolved because no DNS server responded",
    zh: "无法解析主机名：DNS 服务器无响应",
  },
  ETIMEDOUT: {
    en: "no response (ETIMEDOUT): the machine may be off, suspended, at another address, or behind a firewall",
    zh: "没有响应（ETIMEDOUT）：机器可能已关机、被挂起、换了地址，或被防火墙挡住",
  },
  LOGIN_TIMEOUT: {
    en: "the connection was accepted, but the login timed out: the machine is paused or overloaded, or sshd is waiting for DNS",
    zh: "端口接受了连接，但登录超时：机器已暂停或负载过高，或者 sshd 在等待域名服务器（UseDNS）",
  },
  EHOSTUNREACH: {
    en: "no response (EHOSTUNREACH): the machine may be off, suspended, or at another address",
    zh: "没有响应（EHOSTUNREACH）：机器可能已关机、被挂起，或换了地址",
  },
  ECONNRESET: {
    en: `the SSH server closes every connection immediately: it has temporarily blocked your address after failed \
logins, or is handling too many logins`,
    zh: "SSH 服务器立即关闭了连接：可能因多次登录失败而暂时封禁了你的地址，或同时登录的连接过多",
  },
  ENETUNREACH: { en: "this machine has no route to that network", zh: "本机没有通往该网络的路由" },
};

export const hostUnreachableError = defineError({
  code: "SL-HOST-UNREACHABLE",
  meaning: {
    en: "A host cannot be reached over SSH because its name or address is wrong, its SSH server is down, or there is a network problem.",
    zh: "无法与主机建立 SSH 连接：主机名、地址、SSH 服务器或网络有问题。",
  },
  hint: {
    en: "Check that `ssh USER@HOST` works from this machine.",
    zh: "请检查在本机运行 `ssh 用户名@主机` 能否成功。",
  },
  exitCode: exitCodes.access,
  retriable: true,
  describe: (target: Target, cause: Error & { code?: unknown }) => {
    const isShutOut = /lost before handshake/i.test(cause.message);
    const failure = isShutOut ? "ECONNRESET" : getNetErrorCode(cause);
    const why = causes[failure] ?? {
      en: `the connection failed: ${cause.message}`,
      zh: `连接失败：${cause.message}`,
    };
    const tryIt = `ssh -p ${target.port} ${quoteTypedArg(`${target.user}@${target.name}`)} true`;
    return {
      what: {
        en: `cannot connect to ${formatTarget(target)} over SSH`,
        zh: `无法通过 SSH 连接 ${formatTarget(target)}`,
      },
      why,
      hint: target.hasProxyCommand
        ? {
            en: "your SSH configuration uses ProxyCommand for this host, which storm-lab does not support; use ProxyJump instead",
            zh: "你的 SSH 配置为该主机设置了 ProxyCommand，storm-lab 不支持此选项，请改用 ProxyJump",
          }
        : (adviseOnConfig(target) ?? {
            en: `check that this command works: ${tryIt}`,
            zh: `请检查以下命令能否成功：${tryIt}`,
          }),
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

export function isProhibited(error: Error & { reason?: unknown }): boolean {
  return error.reason === prohibited;
}

/** `name` is the host that failed to connect to `address`. `isDisabled` means that it doesn't allow forwarding. */
export function forwardFailedError(name: string, address: string, cause: Error, isDisabled: boolean): Error {
  if (!isDisabled) {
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
    en: "in ~/.ssh/config, set ProxyJump none for the first jump host, above any Host * section",
    zh: "请在 ~/.ssh/config 中为第一台跳板机设置 ProxyJump none，并放在 Host * 之前",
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

/** With its default `StrictModes yes`, sshd ignores the keys of a user whose files others can change. */
const closeFolders = "chmod go-w ~ ~/.ssh ~/.ssh/authorized_keys";

function adviseOnConfig({ partlyReadFile: file, name }: Target): Text | null {
  if (file === null) return null;
  const command = `ssh -G ${quoteTypedArg(name)}`;
  return {
    en: `the Match lines or quotes in ${file} can be read only with OpenSSH; install it, and check that \`${command}\` works`,
    zh: `${file} 中的 Match 行或引号只能通过 OpenSSH 读取；请安装 OpenSSH，并确认 \`${command}\` 能正常运行`,
  };
}

export const passwordExpiredError = defineError({
  code: "SL-HOST-PASSWORD-EXPIRED",
  meaning: {
    en: "A host runs no commands for a user whose password has expired.",
    zh: "用户的密码过期后，主机不会执行任何命令。",
  },
  hint: { en: "Log in with `ssh`, and choose a new password.", zh: "请用 `ssh` 登录并设置新密码。" },
  exitCode: exitCodes.access,
  describe: (target: Target) => {
    const command = `ssh -p ${target.port} ${quoteTypedArg(`${target.user}@${target.name}`)}`;
    return {
      what: { en: `the password of ${formatTarget(target)} has expired`, zh: `${formatTarget(target)} 的密码已过期` },
      why: { en: "the host runs no commands until it is changed", zh: "修改密码之前，主机不会执行任何命令" },
      hint: { en: `log in and choose a new password: ${command}`, zh: `请登录并设置新密码：${command}` },
    };
  },
});

export const loginRefusedError = defineError({
  code: "SL-HOST-LOGIN",
  meaning: { en: "A host rejected every key and password that was tried.", zh: "主机拒绝了已尝试的所有密钥和密码。" },
  hint: {
    en: `Specify the correct user and key, or copy your key to the host with \`ssh-copy-id\`. On the host, neither your \
home folder nor ~/.ssh may be writable by others.`,
    zh: "指定正确的用户名和密钥，或用 ssh-copy-id 把你的公钥复制到主机。主机上的主目录和 ~/.ssh 只能允许你本人写入。",
  },
  exitCode: exitCodes.access,
  describe: (target: Target, tried: readonly Text[], accepted: readonly string[]) => {
    const methods = accepted.join(", ");
    const copy = formatKeyCopy(target);
    return {
      what: { en: `${formatTarget(target)} rejected the login`, zh: `${formatTarget(target)} 拒绝登录` },
      why:
        tried.length === 0
          ? {
              en: `no key or password is available; the host accepts: ${methods}`,
              zh: `没有可用的密钥或密码；主机支持的认证方式：${methods}`,
            }
          : {
              en: `the host rejected ${tried.map(({ en }) => en).join(", ")}; it accepts: ${methods}`,
              zh: `以下凭据均被拒绝：${tried.map(({ zh }) => zh).join("、")}；主机支持的认证方式：${methods}`,
            },
      hint: adviseOnConfig(target) ?? {
        en: `check the user and key. If others can write to your folders on the host, run \`${closeFolders}\` there. \
To copy your key to the host, run: ${copy}`,
        zh: `请检查用户名和密钥。如果主机上你的目录允许他人写入，请在主机上运行 \`${closeFolders}\`。如需将公钥复制到主机，请运行：${copy}`,
      },
    };
  },
});

const wrongHostKeyError = defineError({
  code: "SL-HOST-KEY-CHANGED",
  meaning: {
    en: "A host's key differs from the one in known_hosts or has been revoked. Nothing was sent to the host.",
    zh: "主机密钥与已知的不一致，或已被吊销。storm-lab 没有向这台主机发送任何内容。",
  },
  hint: {
    en: "Check with the host's administrator. If the new key is correct, remove the old one with the `ssh-keygen` command shown.",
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
    en: `the host key for ${host} has changed: it is now ${now} (${shown.type}), but ${known.location} has ${before}`,
    zh: `${host} 的主机密钥已改变：当前为 ${now}（${shown.type}），而 ${known.location} 中记录的是 ${before}`,
  };
  const check = {
    en: `Check that you are using the address shown by \`ip address\` on ${host}; if not, correct it in ${hostsFile}.`,
    zh: `请确认所用地址与 ${host} 上 \`ip address\` 显示的一致；如不一致，请在 ${hostsFile} 中修改。`,
  };
  if (owner !== undefined)
    return wrongHostKeyError({
      what,
      why: {
        en: `${owner.location} lists this key for another host, so that host has taken over the address or was cloned`,
        zh: `${owner.location} 中记录此密钥属于另一台主机，该主机占用了此地址或曾被克隆`,
      },
      hint: suggest(
        {
          en: `${check.en} If ${host} is a new clone, replace the key in ${known.location} with the one from ${owner.location}\
. Then run: {0}`,
          zh: `${check.zh}如果 ${host} 是新克隆的，请用 ${owner.location} 的密钥替换 ${known.location} 的密钥。然后运行：{0}`,
        },
        "storm-lab up",
      ),
      details,
    });
  return wrongHostKeyError({
    what,
    why: {
      en: "the address now belongs to another machine, the host was reinstalled, or someone is impersonating it",
      zh: "该地址现已属于另一台机器、主机已重装，或有人正在冒充该主机",
    },
    hint: {
      en: `${check.en} If the address is correct and the host was reinstalled, remove its old key: ${removal}`,
      zh: `${check.zh}如果地址无误且主机已重装，请删除旧密钥：${removal}`,
    },
    details,
  });
}

export function hostKeyRevokedError(target: Target, shown: HostKey, known: KnownHost): StormLabError {
  return wrongHostKeyError({
    what: {
      en: `${target.name} presented host key ${computeFingerprint(shown)}, which is marked as revoked in ${known.location}`,
      zh: `${target.name} 出示的主机密钥 ${computeFingerprint(shown)} 已在 ${known.location} 里被吊销`,
    },
    why: {
      en: "the key is compromised, so anyone could impersonate this machine",
      zh: "该密钥已泄露，任何人都可能冒充这台机器",
    },
    hint: { en: "ask the host's administrator for a new host key", zh: "请联系该主机的管理员更换主机密钥" },
  });
}

export const hostKeyUnknownError = defineError({
  code: "SL-HOST-KEY-UNKNOWN",
  meaning: {
    en: "A host is not in known_hosts, and you have not confirmed its host key.",
    zh: "首次连接该主机，其主机密钥尚未确认。",
  },
  hint: {
    en: "Compare the fingerprint with the output of `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the host itself.",
    zh: "请在主机上运行 `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`，并与显示的指纹核对。",
  },
  exitCode: exitCodes.access,
  describe: (target: Target, shown: HostKey, hasAuthority: boolean) => ({
    what: {
      en: `the host key of ${target.name} has not been confirmed: ${computeFingerprint(shown)} (${shown.type})`,
      zh: `${target.name} 的主机密钥尚未确认：${computeFingerprint(shown)}（${shown.type}）`,
    },
    ...explainUnknownKey(target, shown, hasAuthority),
  }),
});

export function hostLostError(name: string, cause?: unknown): StormLabError {
  return hostConnectionError({
    what: { en: `lost the connection to ${name}`, zh: `与 ${name} 的连接已断开` },
    why: { en: "the host or the network stopped responding", zh: "主机或网络不再响应" },
    hint: {
      en: "run the command again when the host is reachable; it will resume where it stopped",
      zh: "请在主机恢复连接后重新运行此命令，操作会从中断处继续",
    },
    cause,
  });
}

export const hostBusyError = defineError({
  code: "SL-HOST-BUSY",
  meaning: {
    en: `A host accepts the login but cannot run commands, because its SSH server has reached its session limit or does \
not allow commands.`,
    zh: "可以登录主机，但无法运行命令：其 SSH 服务器的会话数已达上限，或禁止运行命令。",
  },
  hint: {
    en: "increase MaxSessions in /etc/ssh/sshd_config on the host, then restart its SSH server",
    zh: "请调大该主机 /etc/ssh/sshd_config 中的 MaxSessions，然后重启 SSH 服务器",
  },
  exitCode: exitCodes.access,
  retriable: true,
  describe: (name: string, reason: string) => ({
    what: { en: `logged in to ${name}, but could not run a command`, zh: `已登录 ${name}，但无法运行命令` },
    why: {
      en: `its SSH server has reached its session limit or does not allow sessions (${reason})`,
      zh: `SSH 服务器的会话数已达上限，或禁止运行命令（${reason}）`,
    },
  }),
});

export const hostInterruptedError = defineError({
  code: "SL-HOST-INTERRUPTED",
  meaning: {
    en: "An operation on a host was interrupted by Ctrl-C. The remote commands were stopped.",
    zh: "主机上的操作被 Ctrl-C 中断，相关的进程已经结束。",
  },
  hint: { en: "run the command again; it will resume where it stopped", zh: "重新运行此命令即可从中断处继续" },
  exitCode: exitCodes.interrupted,
  describe: (name: string) => ({
    what: { en: `the operation on ${name} was interrupted`, zh: `${name} 上的操作已中断` },
    why: { en: "Ctrl-C was pressed", zh: "按下了 Ctrl-C" },
  }),
});

export function fileRefusedError(
  name: string,
  path: string,
  reason: { readonly why: Text; readonly hint: Text },
): StormLabError {
  return hostFileError({
    what: { en: `cannot write ${path} on ${name}`, zh: `无法在 ${name} 上写入 ${path}` },
    ...reason,
  });
}

/** `reason` is the host's error output. */
export function writeRefusedError(name: string, path: string, reason: string): StormLabError {
  if (/permission denied/i.test(reason))
    return fileRefusedError(name, path, {
      why: { en: "the login user does not have write permission for this folder", zh: "登录用户没有该文件夹的写权限" },
      hint: {
        en: "ask the host's administrator to make this user the folder's owner (chown), or log in as another user",
        zh: "请联系主机管理员将该文件夹的所有者改为此用户（chown），或改用其他用户登录",
      },
    });
  return fileRefusedError(name, path, {
    why: { en: `the host reported: ${reason}`, zh: `主机报错：${reason}` },
    hint: suggest(
      {
        en: "run `{0}` on that host to check whether the disk is full, then try again",
        zh: "请在该主机上运行 `{0}` 检查磁盘是否已满，然后重试",
      },
      "df -h",
    ),
  });
}

export function diskFullError(name: string, path: string, neededBytes: number, freeBytes: number): StormLabError {
  const [needed, left] = [neededBytes, freeBytes].map((bytes) => `${Math.ceil(bytes / 1e6)} MB`);
  return fileRefusedError(name, path, {
    why: {
      en: `the disk is full: the file needs ${needed}, but only ${left} is free`,
      zh: `磁盘已满：需要 ${needed}，仅剩 ${left}`,
    },
    hint: {
      en: "free up some space on that host and try again",
      zh: "请释放该主机的磁盘空间后重试",
    },
  });
}

const hostForwardError = defineError({
  code: "SL-HOST-FORWARD",
  meaning: {
    en: "storm-lab connects to clusters through SSH port forwarding, but a jump host or cluster host does not allow it.",
    zh: "storm-lab 通过 SSH 端口转发连接集群，但跳板机或集群中的某台主机不允许端口转发。",
  },
  hint: {
    en: "Set AllowTcpForwarding yes in sshd_config on the host shown in the error, and check its PermitOpen setting.",
    zh: "请在错误信息所示主机的 sshd_config 中设置 AllowTcpForwarding yes，并检查 PermitOpen。",
  },
  exitCode: exitCodes.access,
  describe: (name: string, address: string, cause: Error & { reason?: unknown }) => ({
    what: { en: `${name} does not forward connections to ${address}`, zh: `${name} 不允许把连接转发到 ${address}` },
    why: { en: "its SSH server does not allow port forwarding", zh: "该主机的 SSH 服务器禁止端口转发" },
    hint: {
      en: "in /etc/ssh/sshd_config on that host, set AllowTcpForwarding yes and remove PermitOpen, then restart the SSH server",
      zh: "请在该主机的 /etc/ssh/sshd_config 中设置 AllowTcpForwarding yes 并删除 PermitOpen，然后重启 SSH 服务器",
    },
    cause,
  }),
});
