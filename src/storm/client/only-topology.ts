/** Finds the topology that a command without a name means. */
import { escapeControls, exitCodes, StormLabError, suggestCommand } from "../../platform/base/index.ts";
import type { NimbusCalls } from "./nimbus-client.ts";

/** Returns the name of the only topology. One that is killed counts only if there is no other. Throws SL-TOPOLOGY-WHICH. */
export async function requireOnlyTopology(calls: NimbusCalls): Promise<string> {
  const { topologies } = await calls.getClusterInfo();
  const alive = topologies.filter(({ status }) => status !== "KILLED");
  const names = (alive.length > 0 ? alive : topologies).map(({ name }) => name).sort();
  const [first] = names;
  if (first !== undefined && names.length === 1) return first;
  const listed = escapeControls(names.join(", "));
  throw new StormLabError({
    code: "SL-TOPOLOGY-WHICH",
    what:
      first === undefined
        ? { en: "no topology runs", zh: "没有正在运行的 topology" }
        : { en: `${names.length} topologies run: ${listed}`, zh: `有 ${names.length} 个 topology 在运行：${listed}` },
    why: { en: "without a name, the command means the only topology", zh: "不写名字时，命令指的是唯一的 topology" },
    hint:
      first === undefined
        ? suggestCommand("storm-lab submit TOPOLOGY.ts")
        : { en: "add one of these names to the command", zh: "请在命令里加上其中一个名字" },
    exitCode: exitCodes.usage,
  });
}
