import { appendFile } from "node:fs/promises";
import { after, before, describe } from "node:test";
import { timeouts, waitForOutput } from "../kit/index.ts";
import { type ContainerLab, startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { describeServicesContract, fewDaemons } from "./services-contract.ts";

describe("Kafka, Redis and MySQL in containers", { skip: hostsSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
    await appendFile(lab.folder.join("cluster.yaml"), fewDaemons);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  const installClients = async () => {
    const script = "docker exec storm-lab-three-node1 tar -c packages | docker exec -i storm-lab-three-$0 tar -x";
    for (const node of ["node2", "node3"]) await waitForOutput(lab.start(["sh", "-c", script, node]), timeouts.command);
  };
  describeServicesContract(() => ({ home: lab.folder.path, start: lab.start, installClients }));
});
