/** Explains why an unknown host key was refused, and how to get it saved. This code is pure. */
import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import type { HostKey } from "./known-hosts.ts";
import type { Target } from "./resolved-target.ts";

/** `hasAuthority` is true if known_hosts has a certificate authority for the host. */
export function explainUnknownKey(target: Target, key: HostKey, hasAuthority: boolean): { why: Text; hint: Text } {
  if (target.discardingFile !== null) {
    const setting = `UserKnownHostsFile ${target.discardingFile}`;
    return {
      why: {
        en: `your SSH configuration has "${setting}", so a confirmed key cannot be saved`,
        zh: `你的 SSH 配置里有“${setting}”，所以确认过的密钥无法保存`,
      },
      hint: {
        en: `remove "${setting}" from ~/.ssh/config; or, to trust this host without a check, set "StrictHostKeyChecking no" next to it`,
        zh: `请从 ~/.ssh/config 中删除“${setting}”；如需不经校验直接信任该主机，可在同一位置设置“StrictHostKeyChecking no”`,
      },
    };
  }
  const login = formatLogin(target, hasAuthority ? key : null);
  return {
    why: describeCause(target, hasAuthority),
    hint: {
      en: `compare the fingerprint with the one on the machine itself, then log in once: ${login}`,
      zh: `请与该机器上的指纹核对，然后登录一次：${login}`,
    },
  };
}

function describeCause({ strictHostKeyChecking }: Target, hasAuthority: boolean): Text {
  if (hasAuthority)
    return {
      en: "known_hosts specifies a certificate authority for this host, which storm-lab does not support",
      zh: "known_hosts 为该主机配置了证书颁发机构（@cert-authority），storm-lab 不支持此功能",
    };
  if (strictHostKeyChecking !== "yes") return { en: "the host is not in known_hosts", zh: "该主机不在 known_hosts 中" };
  return {
    en: 'the host is not in known_hosts, and your SSH configuration has "StrictHostKeyChecking yes"',
    zh: "该主机不在 known_hosts 中，且你的 SSH 配置中设置了“StrictHostKeyChecking yes”",
  };
}

/** Returns an ssh command that asks about the key, and saves it. With `plainKey`, it ignores host certificates. */
function formatLogin(target: Target, plainKey: HostKey | null): string {
  const jumps: string[] = [];
  for (let jump = target.through; jump !== null; jump = jump.through)
    jumps.unshift(`${jump.user}@${jump.name}:${jump.port}`);
  const args = [
    ...(target.strictHostKeyChecking === "ask" ? [] : ["-o", "StrictHostKeyChecking=ask"]),
    ...(plainKey === null ? [] : ["-o", `HostKeyAlgorithms=${plainKey.type.replace("ssh-rsa", "rsa-sha2-512")}`]),
    ...(jumps.length === 0 ? [] : ["-J", jumps.join(",")]),
    ...["-p", `${target.port}`, `${target.user}@${target.name}`],
  ];
  return `ssh ${args.map(quoteTypedArg).join(" ")}`;
}
