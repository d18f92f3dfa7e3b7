/**
 * Redis and MySQL cannot check accounts, so storm-lab keeps them on Unix sockets behind ports of its own. Windows has
 * no such sockets, so there they start only once the user has agreed.
 */
import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import { type Runtime, systemFeatures } from "../../runtime/index.ts";
import { canBeProxied, type Service, serviceTitles } from "../index.ts";

const servicesExposedError = defineError({
  code: "SL-SERVICE-EXPOSED",
  meaning: {
    en: "On Windows, Redis and MySQL accept every user of the machine, so storm-lab starts them only if you have agreed.",
    zh: "在 Windows 上，Redis 和 MySQL 会接受本机所有用户的连接，因此只有经你同意，storm-lab 才会启动它们。",
  },
  hint: suggest(
    {
      en: `if this is your own computer, run \`{0}\` once, then repeat your command in a new terminal. On a shared \
computer, use a cluster in containers or on SSH hosts`,
      zh: "如果这是你自己的电脑，请运行一次 `{0}`，然后在新的终端中重新执行命令。在公用电脑上，请使用容器或 SSH 主机上的集群",
    },
    "setx STORM_LAB_EXPOSE_SERVICES 1",
  ),
  exitCode: exitCodes.access,
  describe: (titles: readonly string[]) => ({
    what: {
      en: `starting ${titles.join(" and ")} on Windows needs your consent`,
      zh: `在 Windows 上启动 ${titles.join(" 和 ")} 需要你的同意`,
    },
    why: {
      en: "anyone else who is logged in to this machine could read and change the data, and files of your account",
      zh: "登录到本机的其他用户将能够读写其中的数据，以及你账号下的文件",
    },
  }),
});

/** Throws SL-SERVICE-EXPOSED if other accounts could use one of these services, and the user has not agreed. */
export function requireExposureAgreed(
  { environment }: Pick<Runtime["processes"], "environment">,
  services: readonly Service[],
): void {
  if (systemFeatures.hasUnixSockets || environment.STORM_LAB_EXPOSE_SERVICES === "1") return;
  const exposed = services.filter(canBeProxied);
  if (exposed.length > 0) throw servicesExposedError(exposed.map((service) => serviceTitles[service]));
}
