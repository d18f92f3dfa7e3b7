/** Refuses what a cluster's version of Apache Storm cannot do, and says how to continue. */
import { defineError, exitCodes, type Hint, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { getFirstVersion, type StormFeature, storm0Version, stormSupports } from "./versions.ts";

/** What the user has asked for. */
export interface StormRequest {
  readonly feature: StormFeature;
  /** Completes the sentence "storm-lab needs Storm 2.0 or later to …". */
  readonly purpose: Text;
  /** Default: start a storm-lab cluster. */
  readonly hint?: Text | Hint;
}

const stormVersionError = defineError({
  code: "SL-STORM-VERSION",
  meaning: {
    en: "The cluster runs a version of Apache Storm that is too old for this command.",
    zh: "集群运行的 Apache Storm 版本太旧，不支持这条命令。",
  },
  hint: suggest(
    {
      en: `run \`{0}\` to start a storm-lab cluster alongside the old one, then repeat this command with --cluster lab \
instead of --config. See \`{1}\` for alternatives`,
      zh: "运行 `{0}` 另行启动一个 storm-lab 集群，然后将 --config 改为 --cluster lab 重新运行此命令。其他方法见 `{1}`",
    },
    "storm-lab up --cluster lab --ports free",
    "storm-lab docs hand-built",
  ),
  exitCode: exitCodes.preflight,
  describe: (version: string, { feature, purpose, hint }: StormRequest) => {
    const found =
      version === storm0Version ? { en: "0.10 or older", zh: "0.10 或更早的版本" } : { en: version, zh: version };
    const first = getFirstVersion("storm", feature);
    return {
      what: { en: `the cluster runs Apache Storm ${found.en}`, zh: `集群运行的是 Apache Storm ${found.zh}` },
      why: {
        en: `storm-lab needs Storm ${first} or later to ${purpose.en}`,
        zh: `storm-lab 需要 Storm ${first} 或更新的版本才能${purpose.zh}`,
      },
      ...(hint && { hint }),
      details: { version },
    };
  },
});

/** Throws SL-STORM-VERSION unless this version of Storm has the feature. `details.version` is the version. */
export function requireStormFeature(version: string, request: StormRequest): void {
  if (!stormSupports(version, request.feature)) throw stormVersionError(version, request);
}
