/** Parses the options and environment variables that `dev` shares with its child processes. */
import { suggestCommand, wrongUsageError } from "../../../../platform/base/index.ts";
import type { CommandInput } from "../../../define-command.ts";
import { refusedOptionError } from "../../../refused-options.ts";
import { clusterHasServices, parseServiceRequest, runsUntilKilled } from "../../shared/service-options.ts";
import type { ConfSource } from "../../shared/storm-conf.ts";
import type { devCommand } from "../dev.ts";

export type DevInput = CommandInput<typeof devCommand>;

/** The environment variable with the id of the `dev` session. */
export const sessionVariable = "STORM_LAB_DEV_SESSION";
/** The environment variable with the resolved program path, because the user may have named a project folder. */
export const fileVariable = "STORM_LAB_DEV_FILE";

/** Returns null for runs on this machine, without a cluster. Throws SL-USAGE. */
export function parseCluster(input: DevInput): ConfSource | null {
  const { cluster, config, conf, replace, until, mainInWorker } = input.options;
  if (cluster !== undefined || config !== undefined) {
    if (until !== undefined) throw refusedOptionError("--cluster", "--until", runsUntilKilled);
    const { services } = parseServiceRequest(input);
    if (services.length === 0) return { file: config, cluster: cluster === "" ? undefined : cluster, overrides: conf };
    const command = `storm-lab up --with ${services.join(",")}`;
    throw wrongUsageError({
      what: { en: "--with and --sql cannot be used with a cluster", zh: "--with 和 --sql 不能用于集群" },
      why: clusterHasServices,
      hint: suggestCommand(command),
    });
  }
  if (!replace && !mainInWorker) return null;
  const flag = replace ? "--replace" : "--main-in-worker";
  throw wrongUsageError({
    what: { en: `${flag} requires a cluster`, zh: `${flag} 只能用于集群` },
    why: { en: "by default, `dev` runs the topology without a cluster", zh: "dev 默认不使用集群" },
    hint: { en: `add --cluster, or omit ${flag}`, zh: `加上 --cluster，或去掉 ${flag}` },
  });
}
