/** `storm-lab node` runs on a host, and handles one request from the machine that manages the cluster. */

import { text } from "node:stream/consumers";
import { writeJson } from "../../../platform/base/index.ts";
import { getHomeFolder } from "../../../runtime/index.ts";
import { defineCommand } from "../../define-command.ts";
import { openProvisionContext } from "../cluster/provision-context.ts";

export const nodeCommand = defineCommand({
  name: "node",
  summary: {
    en: "handle a request on one host of a multi-host cluster; called by storm-lab up",
    zh: "多主机集群中的一个节点；由 storm-lab up 在主机上调用",
  },
  hidden: true,
  run: async (context) => {
    const { serveNode } = await import("../../../../provision/index.ts");
    const provisionContext = openProvisionContext(context, "node");
    const write = (line: unknown) => context.stdout.write(`${writeJson(line)}\n`);
    const examine: Parameters<typeof serveNode>[0]["examine"] = async (layout, withFiles) => {
      const { examinePart } = await import("../../../../provision/doctor/index.ts");
      const { thisMachine } = await import("../../../runtime/real/machine.ts");
      return examinePart(
        provisionContext,
        thisMachine,
        layout,
        withFiles ? [provisionContext.home, getHomeFolder()] : null,
      );
    };
    await serveNode(
      { context: provisionContext, interrupted: context.interrupted, write, examine },
      await text(process.stdin),
    );
  },
});
