/** Explains why an unknown host key was refused, and how to get it saved. This code is pure. */
import { quoteTypedArg } from "../../../src/platform/base/index.ts";
import type { Text } from "../../../src/platform/i18n/index.ts";
import type { HostKey } from "./known-hosts.ts";
import type { Target } from "./target.ts";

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
        zh: `从 ~/.ssh/config 里删除“${setting}”；如果想不经校验就信任这台主机，则在它旁边设置“StrictHostKeyChecking no”`,
      },
    };
  }
  const login = formatLogin(target, hasAuthority ? key : null);
  return {
    why: describeCause(target, hasAuthority),
    hint: {
      en: `compare the fingerprint with the one on the machine itself, and log in once: ${login}`,
      zh: `与那台机器上的指纹核对，再登录一次：${login}`,
    },
  };
}

function describeCause({ strictHostKeyChecking }: Target, hasAuthority: boolean): Text {
  if (hasAuthority)
    return {
      en: "known_hosts has a certificate authority for it, which storm-lab does not support",
      zh: "known_hosts 为它配置了证书颁发机构（@cert-authority），storm-lab 不支持",
    };
  if (strictHostKeyChecking !== "yes") return { en: "it is not in known_hosts", zh: "它不在 known_hosts 里" };
  return {
    en: 'it is not in known_hosts, and your SSH configuration has "StrictHostKeyChecking yes"',
    zh: "它不在 known_hosts 里，而你的 SSH 配置里有“StrictHostKeyChecking yes”",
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
