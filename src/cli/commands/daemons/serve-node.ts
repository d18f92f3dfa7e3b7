/** `storm-lab serve-node` runs on a host, and handles the requests of the machine that manages the cluster. */

import { getHomeFolder } from "../../../runtime/index.ts";
import { defineCommand } from "../../define-command.ts";
import { openProvisionContext } from "../cluster/provision-context.ts";

export const serveNodeCommand = defineCommand({
  name: "serve-node",
  summary: {
    en: "handle requests on one host of a multi-host cluster; called by storm-lab up",
    zh: "在多主机集群的一台主机上处理请求；由 storm-lab up 调用",
  },
  hidden: true,
  run: async (context) => {
    const { serveNode } = await import("../../../../provision/index.ts");
    const provisionContext = openProvisionContext(context, "node");
    const write = (line: string): void => {
      // Send the lines of one turn together, because a log has thousands.
      process.stdout.cork();
      context.stdout.write(line);
      process.nextTick(() => process.stdout.uncork());
    };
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
    await serveNode({
      context: provisionContext,
      interrupted: context.interrupted,
      input: process.stdin,
      write,
      examine,
    });
  },
});
