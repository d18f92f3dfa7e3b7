/** `storm-lab open` shows the cluster's page in a browser, or prints its address where there is no browser. */

import type { ClusterLayout, ProvisionContext } from "../../../../provision/index.ts";
import {
  clusterTargetError,
  getErrorMessage,
  type StormLabError,
  suggestCommand,
} from "../../../platform/base/index.ts";
import { loopbackAddress, waitForAbort } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { type CommandInput, defineCommand } from "../../define-command.ts";
import { openBrowser } from "../shared/open-browser.ts";
import { getCommandTranslator, printResult, warn } from "../shared/texts.ts";
import { getAccessTranslator } from "./access-texts.ts";
import { clusterOption, openProvisionContext, resolveLayout } from "./provision-context.ts";

export const openCommand = defineCommand({
  name: "open",
  examples: [
    ["open", { en: "the page in a browser", zh: "在浏览器里打开网页" }],
    ["open --print", { en: "only its address", zh: "只要网址" }],
  ],
  summary: { en: "open the cluster's web page in a browser", zh: "在浏览器里打开集群的网页" },
  description: {
    en: "For a cluster on hosts, it forwards the page through SSH until Ctrl-C.",
    zh: "如果集群在其他主机上，它会通过 SSH 转发网页，直到你按 Ctrl-C。",
  },
  options: [clusterOption, { flags: "--print", summary: { en: "only print its address", zh: "只打印网址" } }],
  run: (context, input): Promise<void> => run(context, input),
});

async function run(context: CommandContext, input: CommandInput<typeof openCommand>): Promise<void> {
  const provisionContext = openProvisionContext(context, "open", { isReadOnly: true });
  const layout = await resolveLayout(provisionContext, input);
  const url = `${await findUiUrl(provisionContext, layout)}/`;
  const t = getAccessTranslator(context);
  const { print } = input.options;
  const show = async (address: string): Promise<void> => {
    printResult(context, { v: 1, type: "open", url: address }, `${address}\n`);
    const failure = print ? null : await openBrowser(provisionContext.runtime, address);
    if (failure !== null) context.stderr.write(`${getCommandTranslator(context)("noBrowser", { failure })}\n`);
  };
  const { forwardPort, getTraits } = await import("../../../../provision/index.ts");
  if (print && getTraits(layout.spec).usesHostList) context.stderr.write(`${t("onlyAllowed")}\n`);
  if (print || !(await provisionContext.hosts.enter(layout.spec))) return show(url);
  // Warn only once, because a page that keeps reloading repeats the same failure.
  const warned = new Set<string>();
  const onError = (error: unknown): void => {
    const message = getErrorMessage(error);
    if (!warned.has(message)) warn(context, message);
    warned.add(message);
  };
  const host = layout.nodes[0]?.address ?? "";
  await using forward = await forwardPort(provisionContext.runtime.net, host, layout.ports.ui, onError);
  context.stderr.write(`${t("forwarding", { url })}\n`);
  // Do not wait, because some browsers exit only when their window is closed.
  void show(`http://${loopbackAddress}:${forward.port}/`);
  await waitForAbort(context.interrupted);
}

/** Returns the URL of the cluster's first UI. Throws SL-CLUSTER-TARGET and SL-CLUSTER-OTHER. */
export async function findUiUrl(context: ProvisionContext, layout: ClusterLayout): Promise<string> {
  const { findOtherNimbus, getTraits, listUiUrls, otherClusterError } = await import("../../../../provision/index.ts");
  // Check that another cluster is not using this cluster's address. Remote hosts are not checked, because they may be
  // reachable only over SSH, which already verifies their identity.
  const other = getTraits(layout.spec).usesHostList ? null : await findOtherNimbus(context.runtime, layout);
  if (other !== null) throw otherClusterError(other, layout.spec.name);
  const [url] = listUiUrls(layout);
  if (url === undefined) throw noUiError(layout.spec.name);
  return url;
}

function noUiError(name: string): StormLabError {
  return clusterTargetError({
    what: { en: `the cluster ${name} has no UI`, zh: `集群 ${name} 没有 UI` },
    why: { en: "its cluster.yaml says ui: {count: 0}", zh: "它的 cluster.yaml 里写着 ui: {count: 0}" },
    hint: suggestCommand("storm-lab scale ui=1"),
  });
}
