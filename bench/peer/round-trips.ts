/**
 * Measures round trips of a small frame between two processes that do nothing else. A tuple that crosses to another
 * worker and is acked cannot be faster. The file is also the other process, which sends each frame back.
 */
import { fork } from "node:child_process";
import { once } from "node:events";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { createZeromqLinks } from "../../src/storm/transport/index.ts";
import { computePercentiles } from "./readings.ts";

const anyPort = "tcp://127.0.0.1:0";
const warmUpTrips = 5000;
const trips = 10_000;

/** Returns the percentiles in milliseconds. Each trip begins a millisecond after the last one has ended. */
export async function measureRoundTrips(): Promise<Record<string, number>> {
  let back = Promise.withResolvers<void>();
  const pull = await createZeromqLinks().pull(anyPort, () => back.resolve());
  const echo = fork(fileURLToPath(import.meta.url), [pull.address], { execArgv: ["--conditions=storm-lab-source"] });
  const [address] = (await once(echo, "message")) as [string];
  const push = createZeromqLinks().push(address);
  const tookMs: number[] = [];
  for (let trip = -warmUpTrips; trip < trips; trip++) {
    await sleep(1);
    back = Promise.withResolvers();
    const startMs = performance.now();
    await Promise.all([push.send(Buffer.alloc(64)), back.promise]);
    if (trip >= 0) tookMs.push(performance.now() - startMs);
  }
  echo.disconnect();
  await Promise.all([once(echo, "exit"), push.close(), pull.close()]);
  tookMs.sort((a, b) => a - b);
  return computePercentiles((share) => tookMs[Math.floor(share * trips)] ?? 0);
}

if (import.meta.main) {
  const push = createZeromqLinks().push(process.argv[2] ?? "");
  const pull = await createZeromqLinks().pull(anyPort, (frame) => void push.send(frame));
  process.send?.(pull.address);
  process.on("disconnect", () => void Promise.all([push.close(), pull.close()]));
}
