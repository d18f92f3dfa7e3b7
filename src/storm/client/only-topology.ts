/** Selects the default topology for a command that was given no topology name. */
import { defineError, escapeControls, exitCodes, suggestCommand } from "../../platform/base/index.ts";
import type { NimbusCalls } from "./nimbus-client.ts";

/**
 * Returns the name of the only topology. Killed topologies count only if there is no other. Throws SL-TOPOLOGY-WHICH.
 */
export async function requireOnlyTopology(calls: NimbusCalls): Promise<string> {
  const { topologies } = await calls.getClusterInfo();
  const alive = topologies.filter(({ status }) => status !== "KILLED");
  const names = (alive.length > 0 ? alive : topologies).map(({ name }) => name).sort();
  const [first] = names;
  if (first !== undefined && names.length === 1) return first;
  const listed = escapeControls(names.join(", "));
  throw topologyWhichError(first, names, listed);
}

const topologyWhichError = defineError({
  code: "SL-TOPOLOGY-WHICH",
  meaning: {
    en: "No topology name was specified, and the cluster does not have exactly one topology.",
    zh: "命令没有指定 topology，而集群里没有 topology，或者有多个。",
  },
  hint: {
    en: "Specify the topology name. Run `storm-lab list` to list the topologies.",
    zh: "请指定 topology 名称。运行 `storm-lab list` 可查看 topology 列表。",
  },
  exitCode: exitCodes.usage,
  describe: (first: string | undefined, names: readonly string[], listed: string) => ({
    what:
      first === undefined
        ? { en: "no topologies are running", zh: "没有正在运行的 topology" }
        : {
            en: `${names.length} topologies are running: ${listed}`,
            zh: `有 ${names.length} 个 topology 在运行：${listed}`,
          },
    why: {
      en: "the name can be omitted only if there is exactly one topology",
      zh: "仅当集群中恰好有一个 topology 时才能省略名称",
    },
    hint:
      first === undefined
        ? suggestCommand("storm-lab submit FILE")
        : { en: "add one of these names to the command", zh: "请在命令里加上其中一个名字" },
  }),
});
