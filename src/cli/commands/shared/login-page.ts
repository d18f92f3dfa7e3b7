/** Shows a web page to a user who has logged in by SSH, and whose browser is therefore on another computer. */
import type { LoginForwardOptions } from "../../../../provision/index.ts";
import { getErrorMessage } from "../../../platform/base/index.ts";
import { type Catalogue, createTranslator } from "../../../platform/i18n/index.ts";
import { findProgram, formatAddress, loopbackAddress, type Runtime, waitForAbort } from "../../../runtime/index.ts";
import type { CommandContext } from "../../command.ts";
import { printResult, warn } from "./texts.ts";

interface LoginPage extends Pick<LoginForwardOptions, "login" | "target" | "preferredPort"> {
  /** The `type` of the result in JSON. */
  readonly type: string;
  /** The path of the URL, with its query and fragment. */
  readonly path: string;
}

const texts = {
  direct: {
    en: "Open this URL in a browser on your computer. Only {client} can connect:",
    zh: "请在你的电脑上用浏览器打开以下网址，仅允许 {client} 连接：",
  },
  throughTunnel: {
    en: "Once the tunnel is set up, open this URL in a browser on your computer:",
    zh: "建立上述隧道后，在你的电脑上用浏览器打开以下网址：",
  },
  keepRunning: {
    en: "This URL is available until you press Ctrl-C. Use another terminal to run other commands.",
    zh: "按 Ctrl-C 之前，此网址一直有效。如需运行其他命令，请另开一个终端。",
  },
  firewall: {
    en: "If firewalld blocks the connection, run this on this machine:\n  {command}",
    zh: "如果连接被 firewalld 拦截，请在本机运行：\n  {command}",
  },
  mayNeedTunnel: {
    en: "If your browser cannot connect, add a tunnel to your SSH session and open {url}",
    zh: "如果浏览器无法连接，请为 SSH 会话添加隧道，再打开 {url}",
  },
  needsTunnel: {
    en: "To open this URL on your computer, first add a tunnel to your SSH session.",
    zh: "如需在你的电脑上打开此网址，请先为 SSH 会话添加隧道。",
  },
  tunnel: {
    en: "  Xshell or PuTTY: local port {port}, destination {destination}\n  ssh: -L {port}:{destination}",
    zh: "  Xshell 或 PuTTY：本地端口 {port}，目标 {destination}\n  ssh：-L {port}:{destination}",
  },
  refused: {
    en: "refused a connection from {address} because you logged in from {client}. If that was your browser, use the tunnel",
    zh: "已拒绝来自 {address} 的连接，因为你是从 {client} 登录的。如果该连接来自你的浏览器，请使用隧道",
  },
} as const satisfies Catalogue;

/** Prints the page's address, and forwards the page until Ctrl-C. Rejects with SL-LOGIN-ADDRESS. */
export async function showPageToLogin(context: CommandContext, runtime: Runtime, page: LoginPage): Promise<void> {
  const { forwardToLogin } = await import("../../../../provision/index.ts");
  const t = createTranslator(texts, context.globals.language);
  const { clientAddress: client, needsTunnel } = page.login;
  const hasFirewalld = (await findProgram(runtime.fs, process.env, "firewall-cmd")) !== null;
  await using forward = await forwardToLogin(runtime, {
    ...page,
    onError: createForwardWarner(context),
    onRefused: (address) => warn(context, t("refused", { address, client })),
  });
  const { host, port, token } = forward;
  const formatUrl = (address: string): string => {
    const url = new URL(page.path, `http://${formatAddress(address, port)}`);
    url.searchParams.set("token", token);
    return url.href;
  };
  const url = formatUrl(host);
  printResult(context, { v: 1, type: page.type, url }, `${url}\n`);
  const tunnel = t("tunnel", { port, destination: formatAddress(host, port) });
  const firewall = hasFirewalld ? [t("firewall", { command: formatFirewallCommand(client, port) })] : [];
  const advice = needsTunnel
    ? [t("needsTunnel"), tunnel, "", t("throughTunnel")]
    : [...firewall, t("mayNeedTunnel", { url: formatUrl(loopbackAddress) }), tunnel, "", t("direct", { client })];
  // Repeat the address at the end, because a lab in the dashboard may have room for only the last two lines.
  const lines = [t("keepRunning"), ...advice, `  ${url}`];
  context.stderr.write(`${lines.join("\n")}\n`);
  await waitForAbort(context.interrupted);
}

/** Returns a callback that prints each error once, because a page that keeps reloading repeats the same failure. */
export function createForwardWarner(context: CommandContext): (error: unknown) => void {
  const warned = new Set<string>();
  return (error) => {
    const message = getErrorMessage(error);
    if (!warned.has(message)) warn(context, message);
    warned.add(message);
  };
}

/** The rule is temporary, since the client's address may later be somebody else's. See firewalld.richlanguage(5). */
function formatFirewallCommand(client: string, port: number): string {
  const family = client.includes(":") ? "ipv6" : "ipv4";
  const rule = `rule family=${family} source address=${client} port port=${port} protocol=tcp accept`;
  return `sudo firewall-cmd --add-rich-rule='${rule}'`;
}
