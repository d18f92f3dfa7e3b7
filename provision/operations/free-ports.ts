/**
 * Claims ranges of ports. Each range has one port that no daemon uses, and a command claims the range by listening on
 * it. This is atomic across all accounts, and the claim ends with the process.
 */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import { isPortTaken, loopbackAddress, platform, type Runtime, tryListen } from "../../src/runtime/index.ts";
import { portsInBlock } from "../cluster/cluster-spec.ts";

/** The classic ports, or the first port of a block. */
export type PortRange = "classic" | number;

/** Disposing ends the claim. */
export interface PortClaim<Range extends PortRange = PortRange> extends AsyncDisposable {
  readonly ports: Range;
}

/** Blocks are chosen below the ephemeral port range, which starts at 32768 on Linux. */
const lowest = 10_000;
const highest = 32_000;
/** The port below nimbus's. A block is claimed with its first port. */
const classicClaimPort = 6626;

/** Claims a range without testing its ports. Returns null if another command has claimed it. */
export async function claimPorts<Range extends PortRange>(
  { net }: Runtime,
  ports: Range,
): Promise<PortClaim<Range> | null> {
  const port = typeof ports === "number" ? ports : classicClaimPort;
  const listener = await net
    .listen({ host: loopbackAddress, port, isBackground: true, isPublic: true }, (socket) => socket.destroy())
    .catch(() => null);
  return listener && { ports, [Symbol.asyncDispose]: () => listener.close() };
}

/**
 * Claims a block in which every port is free. So any running daemon keeps its cluster's whole block, including the
 * idle slots, from being chosen. Throws SL-PORTS-TAKEN.
 */
export async function claimFreeBlock(runtime: Runtime): Promise<PortClaim<number>> {
  const blocks = Math.floor((highest - lowest) / portsInBlock);
  // A random start makes it unlikely that the block of a stopped cluster is chosen.
  const start = runtime.random.below(blocks);
  for (let step = 0; step < blocks; step++) {
    const first = lowest + ((start + step) % blocks) * portsInBlock;
    const claim = await claimPorts(runtime, first);
    if (claim === null) continue;
    const others = Array.from({ length: portsInBlock - 1 }, (_, index) => first + 1 + index);
    if ((await findTakenPort(runtime, others)) === null) return claim;
    await claim[Symbol.asyncDispose]();
  }
  throw portsTakenError();
}

/**
 * Returns the first port of a free block, which stays claimed until this process exits. Other programs may still take
 * a port, so `up` checks again. Throws SL-PORTS-TAKEN.
 */
export async function findFreePortBlock(runtime: Runtime): Promise<number> {
  return (await claimFreeBlock(runtime)).ports;
}

/** Returns the first of `ports` that is in use on this machine, or null if all are free. */
export async function findTakenPort(runtime: Runtime, ports: readonly number[]): Promise<number | null> {
  // On Linux the wildcard address also finds listeners on 127.0.0.2 and so on. Elsewhere it would alert the firewall.
  const address = platform === "linux" ? {} : { host: loopbackAddress };
  for (const port of ports)
    if (await tryListen(runtime, { ...address, port }).then(() => false, isPortTaken)) return port;
  return null;
}

const portsTakenError = defineError({
  code: "SL-PORTS-TAKEN",
  meaning: { en: "No block of free ports was found.", zh: "未找到连续的空闲端口段。" },
  hint: suggest(
    {
      en: "remove other clusters (`{0}` lists them), or specify the first port of a block: {1}",
      zh: "请删除其他集群（可用 `{0}` 查看），或指定端口段的起始端口：{1}",
    },
    "storm-lab clusters",
    "storm-lab up --ports 40000",
  ),
  exitCode: exitCodes.preflight,
  describe: () => ({
    what: {
      en: `no block of ${portsInBlock} free ports was found`,
      zh: `没有找到连续 ${portsInBlock} 个空闲端口`,
    },
    why: { en: `most ports from ${lowest} to ${highest} are in use`, zh: `${lowest} 到 ${highest} 的端口大多被占用` },
  }),
});
