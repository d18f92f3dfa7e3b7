/** Tests recovery from outages on three containers. Only a wiped node1 needs manual repair. */
import { mkdir, writeFile } from "node:fs/promises";
import { describe } from "node:test";
import type { ProcessRow } from "../../provision/index.ts";
import { quickJava } from "../interop/engines/engine.ts";
import { eventually, timeouts, waitForOutput } from "../kit/index.ts";
import { startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { type Machines, repairEmptyNode1 } from "./second-day/machines.ts";
import { describeSecondDay } from "./second-day/word-counts.ts";

const outageNames = ["a restart of a container", "a restart of the engine", "dead daemons", "an empty node1"] as const;

describe("two word counts in three containers with outages", { skip: hostsSkipped }, () => {
  describeSecondDay(outageNames, startContainers);
});

async function startContainers(): Promise<Machines<(typeof outageNames)[number]>> {
  const lab = await startContainerLab();
  const shared = lab.folder.join("shared");
  await mkdir(shared);
  const text = `name: three\ntarget: containers\ncontainers: { mounts: ["./shared:${shared}"] }\n${quickJava}`;
  await writeFile(lab.folder.join("cluster.yaml"), text);
  const run = (...args: string[]) => waitForOutput(lab.stormLab(...args), timeouts.largeCluster);
  const listDaemons = async () =>
    (JSON.parse(await run("ps", "-o", "json")) as ProcessRow[]).filter(({ role }) => role !== "worker");
  const waitForDaemons = async () => {
    const areRunning = async () => (await listDaemons()).every(({ state }) => state === "running") || undefined;
    await eventually(areRunning, timeouts.largeCluster, "all daemons to run");
  };
  return {
    shared,
    run,
    cause: async (name, index) => {
      const node = name === "an empty node1" ? "node1" : `node${index + 1}`;
      const container = `storm-lab-three-${node}`;
      switch (name) {
        case "a restart of a container":
          await lab.docker("restart", container);
          break;
        case "a restart of the engine":
          await lab.engine.restart();
          break;
        case "dead daemons": {
          const pids = (await listDaemons()).filter((row) => row.node === node).map(({ pid }) => pid);
          await run("ssh", node, `kill -9 ${pids.join(" ")}`);
          break;
        }
        case "an empty node1":
          await lab.docker("rm", "--force", container);
          await lab.docker("volume", "rm", container);
          await repairEmptyNode1(lab.stormLab);
          break;
      }
      await waitForDaemons();
      return waitForDaemons;
    },
    [Symbol.asyncDispose]: lab[Symbol.asyncDispose],
  };
}
