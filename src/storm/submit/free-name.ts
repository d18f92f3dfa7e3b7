/** Checks whether a topology's name is free. A killed topology still holds its name for a moment. */
import { defineError, exitCodes, quoteTypedArg } from "../../platform/base/index.ts";
import { waitFor } from "../../runtime/index.ts";
import { computePollMs } from "./assignment.ts";
import type { NameEvent, SubmitContext } from "./context.ts";

/**
 * How long to wait for a killed topology to disappear. Its drain lasts for as long as it finishes tuples, and then for
 * up to `topology.message.timeout.secs`.
 */
const goneWithinMs = 180_000;
/** The delay before the user is told that the command is waiting. */
const silentMs = 1000;

/** Throws SL-TOPOLOGY-NAME-TAKEN. */
export async function requireFreeName(
  { runtime, client: { calls }, signal, onEvent }: SubmitContext<NameEvent>,
  name: string,
): Promise<void> {
  const wait = { what: `the end of the old ${name}`, intervalMs: computePollMs, timeoutMs: goneWithinMs, signal };
  let isReported = false;
  const isFree = await waitFor(runtime, wait, async (waitedMs) => {
    if (await calls.isTopologyNameAllowed({ name })) return true;
    const { topologies } = await calls.getClusterInfo();
    const old = topologies.find((topology) => topology.name === name);
    if (old !== undefined && old.status !== "KILLED") throw nameTakenError(name);
    if (!isReported && waitedMs > silentMs) {
      onEvent({ type: "waitingForName", name });
      isReported = true;
    }
    return false;
  });
  if (!isFree) throw nameTakenError(name);
}

const nameTakenError = defineError({
  code: "SL-TOPOLOGY-NAME-TAKEN",
  meaning: {
    en: "A topology with this name is already running on the cluster, or the name contains characters that Storm does not allow.",
    zh: "集群上已经有同名的 topology 在运行，或名字里有 Storm 不允许的字符。",
  },
  hint: {
    en: "Submit under a different name with --name. If the existing topology is yours, use --replace to kill it.",
    zh: "用 --name 换个名字提交；如果旧的 topology 是你的，也可以用 --replace 终止它。",
  },
  exitCode: exitCodes.conflict,
  describe: (name: string) => ({
    what: {
      en: `Topology with name \`${name}\` either has an invalid name or is already running on the cluster`,
      zh: `名为 ${name} 的 topology 已经在集群上运行，或名字不合法`,
    },
    why: {
      en: "two topologies cannot have the same name; the old one may still be running",
      zh: "两个 topology 不能同名；旧的可能还在运行",
    },
    hint: {
      en: `run the command again with --replace to kill the old topology, or with --name ${quoteTypedArg(`${name}-2`)} to run both`,
      zh: `加上 --replace 重新运行可终止原有的 topology；加上 --name ${quoteTypedArg(`${name}-2`)} 可让两者同时运行`,
    },
  }),
});
