/** Measures ZeroMQ alone, without codec and tuples. Traffic between two workers cannot be faster. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { createZeromqLinks } from "../../src/storm/transport/index.ts";
import type { MicroCase, MicroCases } from "./harness.ts";

const frameBytes = 64 * 1024;
const frames = 256;

export const zeromqCases: MicroCases = { "ZeroMQ alone: frames of 64 KiB": createReceiveCase };

async function createReceiveCase(): Promise<MicroCase> {
  let left = 0;
  let all: PromiseWithResolvers<number> | null = null;
  const link = await createZeromqLinks().pull("tcp://127.0.0.1:0", () => {
    if (--left === 0) all?.resolve(frames);
  });
  const pusher = fork(fileURLToPath(new URL("pusher.ts", import.meta.url)), [link.address, String(frameBytes)], {
    execArgv: ["--conditions=storm-lab-source"],
  });
  return {
    operations: frames,
    bytes: frameBytes,
    run: () => {
      left = frames;
      all = Promise.withResolvers();
      pusher.send(frames);
      return all.promise;
    },
    close: async () => {
      const exit = once(pusher, "exit");
      pusher.disconnect();
      await exit;
      await link.close();
    },
  };
}
