/** Builds the hint that suggests the `--with` option when a client cannot reach a service. This code is pure. */
import { type Hint, suggest } from "./hint.ts";

/** Returns a hint for an unreachable server, but only if storm-lab could start that service at this address. */
export function suggestService(service: string, usualPort: number, address: string): { readonly hint?: Hint } {
  const own = /^(?:\w+:\/\/(?:.*@)?)?(?:localhost|127\.0\.0\.1)(?::(\d+))?(?:\/\d*)?$/.exec(address);
  if (own === null || Number(own[1] ?? usualPort) !== usualPort) return {};
  const hint = suggest(
    {
      en: `if it is not running on this machine, add --with ${service} to \`local\` or \`dev\`; for other commands, start \
it with \`{0}\``,
      zh: `如果本机未运行该服务，请为 \`local\` 或 \`dev\` 加上 --with ${service}；使用其他命令时，请运行 \`{0}\` 启动该服务`,
    },
    ["storm-lab up", `--with ${service}`].join(" "),
  );
  return { hint };
}
