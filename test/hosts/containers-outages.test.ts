import { after, before, describe } from "node:test";
import { must } from "../../src/platform/base/index.ts";
import { timeouts } from "../kit/index.ts";
import { type ContainerLab, startContainerLab } from "./container-lab.ts";
import { hostsSkipped } from "./hosts-skipped.ts";
import { describeOutagesContract } from "./outages-contract.ts";

const nodes = ["node1", "node2", "node3"];
const getContainerName = (node: string) => `storm-lab-three-${node}`;

describe("a word count in containers with outages", { skip: hostsSkipped }, () => {
  let lab: ContainerLab;
  before(async () => {
    lab = await startContainerLab();
    await up();
    await lab.docker("stop", ...nodes.map(getContainerName));
    for (const node of nodes) await lab.engine.share(lab.folder.path, getContainerName(node), "shared");
    await up();
  });
  after(() => lab?.[Symbol.asyncDispose]());

  async function up(): Promise<void> {
    await using command = lab.stormLab("up", "--yes");
    await command.assertExit(0, timeouts.largeCluster);
  }

  /** Sets the engine's end of the node's network link up or down. */
  async function setPort(node: string, state: "up" | "down"): Promise<void> {
    const [number] = await lab.docker("exec", getContainerName(node), "cat", "/sys/class/net/eth0/iflink");
    const find = `ip -o link | sed -n 's/^${must(number, node)}: \\([^@:]*\\).*/\\1/p'`;
    await using command = lab.engine.startInside("sh", ["-ec", `ip link set "$(${find})" ${state}`]);
    await command.assertExit(0, timeouts.largeCluster);
  }

  describeOutagesContract(() => ({
    stormLab: lab.stormLab,
    shared: { there: "/export/server/storm-lab/shared", here: lab.folder.path },
    unplug: (node) => setPort(node, "down"),
    plug: (node) => setPort(node, "up"),
    powerOff: async (node) => {
      await lab.docker("kill", getContainerName(node));
    },
    // `up` starts the machine.
    powerOn: async () => {},
    changePrograms: async () => {
      for (const node of nodes) await lab.changeProgram(node);
    },
  }));
});
