/** Finds a free block of ports, for a cluster that must not disturb others. */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { portsInBlock } from "../cluster/cluster-spec.ts";
import { findListenError } from "../machine/launch-daemon.ts";

/** Blocks are chosen below the ephemeral port range, which starts at 32768 on Linux. */
const lowest = 10_000;
const highest = 32_000;
const triesMax = 20;

/**
 * Returns the first port of a free block. No daemon uses that port, so this process holds it until exit to reserve the
 * block against other storm-lab processes. Other programs may still take a port, so `up` checks again. Throws
 * SL-PORTS-TAKEN.
 */
export async function findFreePortBlock(runtime: Runtime): Promise<number> {
  const blocks = Math.floor((highest - lowest) / portsInBlock);
  for (let attempt = 0; attempt < triesMax; attempt++) {
    const first = lowest + runtime.random.below(blocks) * portsInBlock;
    if (await tryClaimBlock(runtime, first)) return first;
  }
  throw portsTakenError();
}

async function tryClaimBlock(runtime: Runtime, first: number): Promise<boolean> {
  const host = "127.0.0.1";
  const claim = await runtime.net
    .listen({ host, port: first, isBackground: true }, (socket) => socket.destroy())
    .catch(() => null);
  if (claim === null) return false;
  for (let port = first + 1; port < first + portsInBlock; port++) {
    if ((await findListenError(runtime, host, port)) === null) continue;
    await claim.close();
    return false;
  }
  return true;
}

const portsTakenError = defineError({
  code: "SL-PORTS-TAKEN",
  meaning: { en: "No block of free ports was found.", zh: "找不到一整段空闲的端口。" },
  hint: suggest(
    {
      en: "remove other clusters ({0}   lists them), or name the first port of a block: {1}",
      zh: "结束其他集群（{0}），或自己指定一段：{1}",
    },
    "storm-lab clusters",
    "storm-lab up --ports 40000",
  ),
  exitCode: exitCodes.preflight,
  describe: () => ({
    what: {
      en: `no block of ${portsInBlock} free ports was found in ${triesMax} tries`,
      zh: `试了 ${triesMax} 次，没有找到连续 ${portsInBlock} 个空闲端口`,
    },
    why: { en: `most ports from ${lowest} to ${highest} are taken`, zh: `${lowest} 到 ${highest} 的端口大多被占用` },
  }),
});
