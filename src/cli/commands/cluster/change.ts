/** `storm-lab scale`, `storm-lab reload` and `storm-lab upgrade` change a running cluster. */
import type { ClusterFile, ClusterSpec, Place } from "../../../../provision/index.ts";
import type { CommandContext, CommandInput, CommandSpec } from "../../command.ts";
import { badOption } from "../option-values.ts";
import { clusterOption, dryRunOption, meantCluster, openPlace, retainOption, yesOption } from "./place.ts";

export const scaleCommand: CommandSpec = {
  name: "scale",
  examples: [
    ["scale supervisor=+1", { en: "one more supervisor", zh: "多一个 supervisor" }],
    [
      "scale zookeeper=5 --dry-run",
      { en: "what five ZooKeeper servers would change", zh: "查看改为五台 ZooKeeper 会有哪些变化" },
    ],
  ],
  summary: {
    en: "change how many supervisors, ZooKeeper servers, nimbuses, DRPC or UI servers there are",
    zh: "改变 supervisor、ZooKeeper、nimbus、DRPC 或 UI 服务器的数量",
  },
  args: [
    {
      name: "<changes...>",
      summary: {
        en: "such as supervisor=+1, supervisor=4, zookeeper=5",
        zh: "例如 supervisor=+1、supervisor=4、zookeeper=5",
      },
    },
  ],
  options: [clusterOption, dryRunOption, yesOption, retainOption],
  run: async (context, input) =>
    change(context, input, "scale", async (place, name) => {
      const file = await (await import("./cluster-file.ts")).fileToChange(place, name);
      return { ...file, text: await scaled(file, input), isEdited: true };
    }),
};

export const reloadCommand: CommandSpec = {
  name: "reload",
  examples: [["reload", { en: "after a change of its cluster.yaml", zh: "改过它的 cluster.yaml 之后" }]],
  summary: {
    en: "apply the changes in a cluster's cluster.yaml",
    zh: "让 cluster.yaml 里的修改在集群上生效",
  },
  options: [clusterOption, dryRunOption, yesOption, retainOption],
  run: async (context, input) =>
    change(context, input, "reload", async (place, name) =>
      (await import("./cluster-file.ts")).fileToChange(place, name),
    ),
};

export const upgradeCommand: CommandSpec = {
  name: "upgrade",
  examples: [["upgrade --yes", { en: "topologies go on meanwhile", zh: "期间 topology 继续运行" }]],
  summary: {
    en: "let this version of storm-lab take over a running cluster, node by node",
    zh: "把运行中的集群逐个节点升级到当前版本的 storm-lab",
  },
  description: {
    en: "The processes of one node restart. The next node follows when the cluster works again. Pending tuples are replayed.",
    zh: "每次重启一个节点的进程，等集群恢复正常再处理下一个节点。正在处理的 tuple 会重发。",
  },
  options: [clusterOption, dryRunOption, yesOption],
  run: async (context, input) => {
    const wanted = { ...input, options: { ...input.options, upgrade: true } };
    // Changes that the person has made in the file since then wait for `up`.
    return change(context, wanted, "upgrade", async (place, name) =>
      (await import("./cluster-file.ts")).runningFile(place, name),
    );
  },
};

async function change(
  context: CommandContext,
  input: CommandInput,
  command: string,
  fileOf: (place: Place, name: string) => Promise<ClusterFile>,
): Promise<void> {
  const { requireCluster, withClusterLock } = await import("../../../../provision/index.ts");
  const { converge } = await import("./up-run.ts");
  const place = openPlace(context, command);
  const name = await meantCluster(place, input);
  await requireCluster(place, name);
  return withClusterLock(place, name, async () => converge(context, place, name, await fileOf(place, name), input));
}

const places: Readonly<
  Record<string, { readonly path: readonly string[]; readonly now: (spec: ClusterSpec) => number }>
> = {
  supervisor: { path: ["supervisors", "count"], now: (spec) => spec.supervisors.count },
  supervisors: { path: ["supervisors", "count"], now: (spec) => spec.supervisors.count },
  slots: { path: ["supervisors", "slots"], now: (spec) => spec.supervisors.slots },
  zookeeper: { path: ["zookeeper", "servers"], now: (spec) => spec.zookeeper.servers },
  nimbus: { path: ["nimbus", "count"], now: (spec) => spec.nimbus.count },
  drpc: { path: ["drpc", "count"], now: (spec) => spec.drpc.count },
  ui: { path: ["ui", "count"], now: (spec) => spec.ui.count },
};

async function scaled({ text, source }: ClusterFile, { args }: CommandInput): Promise<string> {
  const { editClusterFile, parseClusterFile } = await import("../../../../provision/index.ts");
  const spec = await parseClusterFile(text, source ?? "cluster.yaml");
  let edited = text;
  for (const word of args.changes as readonly string[]) {
    const [, what = "", sign = "", digits = ""] = /^(\w+)=([+-]?)(\d{1,4})$/.exec(word) ?? [];
    const place = Object.hasOwn(places, what) ? places[what] : undefined;
    if (place === undefined)
      throw badOption("<changes...>", word, {
        en: `like supervisor=4, supervisor=+1 or supervisor=-1; the roles are ${Object.keys(places).join(", ")}`,
        zh: ` supervisor=4、supervisor=+1 或 supervisor=-1 这样的形式；角色有 ${Object.keys(places).join("、")}`,
      });
    const number = Number(digits);
    const before = place.now(spec);
    const after = sign === "+" ? before + number : sign === "-" ? before - number : number;
    edited = editClusterFile(edited, place.path, after);
  }
  await parseClusterFile(edited, null);
  return edited;
}
