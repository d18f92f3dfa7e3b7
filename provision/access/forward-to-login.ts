/** Forwards a web page to the user of an SSH login, and to nobody else. See docs/design/security.md. */
import { TokenSocket } from "../../src/network/http/index.ts";
import { defineError, exitCodes, getErrorMessage } from "../../src/platform/base/index.ts";
import {
  forwardPort,
  loopbackAddress,
  type Net,
  normalizeAddress,
  type PortForward,
  type Runtime,
  type SshLogin,
} from "../../src/runtime/index.ts";

export interface LoginForwardOptions {
  readonly login: SshLogin;
  /** The HTTP server, as this machine reaches it. */
  readonly target: { readonly host: string; readonly port: number };
  /** The port to listen on. If it is taken, any free port is used. */
  readonly preferredPort: number;
  /** Called for each connection that cannot be forwarded. */
  readonly onError: (error: unknown) => void;
  /** Called for the first connection from another machine only, so that nobody can flood the terminal. */
  readonly onRefused: (address: string) => void;
}

export interface LoginForward extends PortForward {
  /** The address that it listens on. */
  readonly host: string;
  /** The value of the URL's parameter `token`. */
  readonly token: string;
}

/** 64 bits cannot be guessed over a network, and can still be typed. */
const tokenBytes = 8;

/**
 * Listens at the address at which the login arrived, or on loopback if it needs a tunnel. A connection must come from
 * the login's client or from this machine, and have the token. Rejects with SL-LOGIN-ADDRESS.
 */
export async function forwardToLogin(
  { net, random }: Pick<Runtime, "net" | "random">,
  { login, target, preferredPort, onError, onRefused }: LoginForwardOptions,
): Promise<LoginForward> {
  const host = login.needsTunnel ? loopbackAddress : login.serverAddress;
  const token = Buffer.from(random.bytes(tokenBytes)).toString("hex");
  let hasRefused = false;
  const listen: Net["listen"] = (options, accept) =>
    net.listen(options, (socket) => {
      const address = normalizeAddress(socket.remoteAddress);
      if (address === login.clientAddress || address === host) return accept(new TokenSocket(socket, token));
      socket.destroy();
      // A socket that was reset before it was accepted has no address.
      if (hasRefused || address === "") return;
      hasRefused = true;
      onRefused(address);
    });
  const forwardFrom = (port: number) =>
    forwardPort({ ...net, listen }, target.host, target.port, onError, { host, port });
  try {
    return { ...(await forwardFrom(preferredPort).catch(() => forwardFrom(0))), host, token };
  } catch (error) {
    throw loginAddressError(host, error);
  }
}

const loginAddressError = defineError({
  code: "SL-LOGIN-ADDRESS",
  meaning: {
    en: "storm-lab cannot serve the page on the address that your SSH session connected to.",
    zh: "storm-lab 无法在你的 SSH 登录所用的地址上提供网页。",
  },
  hint: {
    en: "Log in again and run the command outside tmux or screen.",
    zh: "请重新登录，并在 tmux 或 screen 之外运行这条命令。",
  },
  exitCode: exitCodes.preflight,
  describe: (host: string, cause: unknown) => ({
    what: {
      en: `cannot listen on ${host}, the address that your SSH session connected to: ${getErrorMessage(cause)}`,
      zh: `无法在 SSH 登录所用的地址 ${host} 上监听：${getErrorMessage(cause)}`,
    },
    why: {
      en: "this machine's address has probably changed since the shell was started",
      zh: "本机地址可能在此 shell 启动后发生了变化",
    },
    cause,
  }),
});
