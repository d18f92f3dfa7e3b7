/** Builds the hint that suggests the `--with` option when a client cannot reach a service. This code is pure. */
import { type Hint, suggest } from "./hint.ts";

/** Returns a hint for an unreachable server, but only if storm-lab could start that service at this address. */
export function suggestService(service: string, usualPort: number, address: string): { readonly hint?: Hint } {
  const own = /^(?:\w+:\/\/(?:.*@)?)?(?:localhost|127\.0\.0\.1)(?::(\d+))?(?:\/\d*)?$/.exec(address);
  if (own === null || Number(own[1] ?? usualPort) !== usualPort) return {};
  const hint = suggest(
    {
      en: `if none runs here, add --with ${service} to local or dev; for other commands, {0}   starts it`,
      zh: `如果本机没有运行它，请给 local 或 dev 加上 --with ${service}；对其他命令，用 {0}   启动它`,
    },
    ["storm-lab up", `--with ${service}`].join(" "),
  );
  return { hint };
}
