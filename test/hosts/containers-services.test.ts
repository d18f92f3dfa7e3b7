import { appendFile } from "node:fs/promises";
import { after, before, describe } from "node:test";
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

  describeServicesContract(() => ({ home: lab.folder.path, start: lab.start }));
});
