/** Confirms by the cluster id that the nimbuses that respond are the cluster's own. */
import { fetchClusterId } from "../../src/network/rpc/index.ts";
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import type { ClusterLayout, Daemon } from "../cluster/layout.ts";
import { computeClusterId } from "../cluster/secret.ts";

/** Returns the nimbuses that do not respond. Rejects with SL-UP-OTHER-CLUSTER if one responds with another id. */
export async function findSilentNimbuses(
  runtime: Runtime,
  { daemons, secret, spec }: ClusterLayout,
): Promise<Daemon[]> {
  const check = async (daemon: Daemon) => {
    const nimbus = await fetchClusterId(runtime, daemon.ports.slice(0, 1));
    if (nimbus !== null && secret !== null && nimbus.clusterId !== computeClusterId(secret))
      throw otherNimbusError(spec.name, daemon.id, nimbus.address);
    return nimbus === null ? [daemon] : [];
  };
  return (await Promise.all(daemons.filter(({ role }) => role === "nimbus").map(check))).flat();
}

const otherNimbusError = defineError({
  code: "SL-UP-OTHER-CLUSTER",
  meaning: {
    en: "While a cluster was starting, the nimbus of another cluster responded at its address.",
    zh: "集群启动时，在它的地址上应答的是另一个集群的 nimbus。",
  },
  hint: {
    en: "Use other ports with `storm-lab up --ports free`. On hosts, check that each name resolves to the right machine.",
    zh: "用 storm-lab up --ports free 换一组端口。如果集群在多台主机上，请检查每个主机名是否解析到正确的机器。",
  },
  exitCode: exitCodes.conflict,
  describe: (cluster: string, id: string, address: string) => ({
    what: {
      en: `the nimbus at ${address} is not ${id} of cluster "${cluster}"`,
      zh: `在 ${address} 上应答的 nimbus 不是集群“${cluster}”的 ${id}`,
    },
    why: { en: "it reports a different cluster id", zh: "该 nimbus 报告的集群 id 不一致" },
    hint: suggest(
      {
        en: "run `{0}` to use other ports; if that address does not belong to your machine, correct /etc/hosts instead",
        zh: "运行 `{0}` 改用其他端口；如果该地址不属于你的机器，请修改 /etc/hosts",
      },
      `storm-lab up --cluster ${cluster} --ports free`,
    ),
  }),
});
