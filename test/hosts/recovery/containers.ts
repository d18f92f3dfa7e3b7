/** Breaks a cluster in containers, and follows only the printed advice, as hosts.test.ts does on hosts. */

import { after, before, it } from "node:test";
import { problemPattern } from "../../e2e/output-patterns.ts";
import { timeouts, waitForOutput } from "../../kit/index.ts";
import type { EngineKind } from "../container-engine.ts";
import { type ContainerLab, startContainerLab } from "../container-lab.ts";
import { onlyProblem, recover, type Situation, type StartCommand, upAdvice } from "./follow-advice.ts";
import { assertTotals, writeTotalsProject } from "./totals.ts";

const containers = [1, 2, 3].map((number) => `storm-lab-three-node${number}`);
/** The user's machine also knows virtual machines that have the nodes' names. */
const hostsFile = "127.0.0.1 localhost\n192.168.88.101 node1\n192.168.88.102 node2\n192.168.88.103 node3\n";

/** The topology is submitted only once, so each case also shows that the data is kept. */
export function describeContainerRecovery(kind: EngineKind): void {
  let lab: ContainerLab;
  const start: StartCommand = (...args) => lab.stormLab(...args);
  const run = (...args: string[]) => waitForOutput(start(...args), timeouts.job);

  before(async () => {
    lab = await startContainerLab(kind, hostsFile);
    await run("up", "--yes");
    await run("submit", "--fetch-jdk", ...(await writeTotalsProject(lab.folder.path)));
    await assertTotals(start);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const stopAndPrune = async () => {
    await lab.docker("stop", ...containers);
    await lab.docker("network", "prune", "--force");
  };
  const situations: Record<string, Situation> = {
    "the containers are stopped, and unused networks are pruned": {
      cause: stopAndPrune,
      expected: onlyProblem(problemPattern("SL-DOCTOR-CLUSTER-STOPPED"), upAdvice),
    },
    // Podman keeps the network of a stopped container.
    ...(kind === "Docker" && {
      "doctor is typed after the network was pruned": {
        cause: stopAndPrune,
        firstCommand: ["doctor"],
        expected: /^✗ SL-DOCTOR-CLUSTER-STOPPED [^✗]*storm-lab up[^✗]*$/,
      },
      "start is typed after the network was pruned": {
        cause: stopAndPrune,
        firstCommand: ["start"],
        expected: /docker network prune.*storm-lab up/s,
      },
    }),
  };

  for (const [title, situation] of Object.entries(situations))
    it(`when ${title}`, async () => {
      await recover(start, situation);
      await assertTotals(start);
    });
}
