/**
 * Puts a proxy in front of each ZeroMQ link that other machines or accounts could reach. ZeroMQ accepts connections
 * itself, so it would bypass the Runtime's access check, and it does not limit the size of a whole message.
 */
import { assert } from "../../platform/base/index.ts";
import { formatAddress, isLoopback, loopbackAddress, parseAddress } from "../addresses.ts";
import type { Links, PullLink, ReplyLink, RequestHandler } from "../runtime.ts";
import { type LinkProxyOptions, openLinkProxy, type ProxyUpstream } from "./link-proxy.ts";
import { bindPrivateSocket } from "./private-socket.ts";
import { openReroutedLink } from "./rerouted-link.ts";

/**
 * The maximum message size: twice the codec's largest tuple. The transport has the same limit for each message part.
 */
const frameBytesMax = 512 * 1024 * 1024;
/** The allowance for a request's envelope, in addition to its payload. */
const envelopeBytes = 1024;
const behindAddress = `tcp://${loopbackAddress}:0`;

export interface GuardOptions extends Pick<LinkProxyOptions, "net" | "log"> {
  /** True if `net` keeps out this machine's other accounts. Links on loopback then need the proxy too. */
  readonly hasPrivatePorts: boolean;
}

/** A link that receives frames is private. One that answers requests is public, as it serves a whole class. */
export function createGuardedLinks(links: Links, options: GuardOptions): Links {
  const { net, log, hasPrivatePorts } = options;
  return {
    push: (address) => openReroutedLink(links, address, net, log),
    request: (address, maxBytes) => links.request(address, maxBytes),
    pull: async (address, onFrame) => {
      const needsProxy = hasPrivatePorts ? address.startsWith("tcp://") : isExternal(address);
      if (!needsProxy) return links.pull(address, onFrame);
      const behind = await (hasPrivatePorts ? pullPrivately : pullOnLoopback)(links, onFrame);
      const upstream: ProxyUpstream = { address: behind.address, onClose: () => {} };
      const proxyOptions = { net, log, messageBytesMax: frameBytesMax, isPublic: false, enter: async () => upstream };
      const opened = await openProxy(proxyOptions, address, behind);
      return { ...opened, pause: () => behind.link.pause(), resume: () => behind.link.resume() } satisfies PullLink;
    },
    reply: async (address, answer, maxBytes) => {
      if (!isExternal(address)) return links.reply(address, answer, maxBytes);
      const answerers = new ReplyLinkPool(links, answer, maxBytes);
      const enter = (from: string): Promise<ProxyUpstream> => answerers.enter(from);
      const messageBytesMax = maxBytes + envelopeBytes;
      return openProxy({ net, log, messageBytesMax, isPublic: true, enter }, address, answerers);
    },
  };
}

/** The link behind a proxy. */
interface InnerLink extends Pick<ProxyUpstream, "address"> {
  readonly link: PullLink;
  close(): Promise<void>;
}

async function pullOnLoopback(links: Links, onFrame: (frame: Uint8Array) => void): Promise<InnerLink> {
  const link = await links.pull(behindAddress, onFrame);
  return { link, address: parseTcpAddress(link.address), close: () => link.close() };
}

async function pullPrivately(links: Links, onFrame: (frame: Uint8Array) => void): Promise<InnerLink> {
  const {
    server: link,
    path,
    release,
  } = await bindPrivateSocket((file) => links.pull(`ipc://${file}`, onFrame, { isBehindProxy: true }));
  let closed: Promise<void> | undefined;
  return { link, address: { host: path, port: 0 }, close: () => (closed ??= link.close().finally(release)) };
}

async function openProxy(
  options: LinkProxyOptions,
  address: string,
  behind: { close(): Promise<void> },
): Promise<ReplyLink> {
  try {
    const { host, port } = parseTcpAddress(address);
    const proxy = await openLinkProxy(host, port, options);
    return {
      address: `tcp://${formatAddress(host, proxy.port)}`,
      close: async () => {
        await proxy.close();
        await behind.close();
      },
    };
  } catch (error) {
    await behind.close();
    throw error;
  }
}

/** Returns whether other machines can reach the address. */
function isExternal(address: string): boolean {
  return address.startsWith("tcp://") && !isLoopback(parseTcpAddress(address).host);
}

function parseTcpAddress(address: string): { readonly host: string; readonly port: number } {
  const parsed = parseAddress(address);
  assert(parsed.kind === "tcp", `${address} is a TCP address`);
  return { host: parsed.host, port: parsed.port };
}

/**
 * Keeps one link per client address, because ZeroMQ does not report a request's source. Requests are still serialized.
 */
class ReplyLinkPool {
  readonly #links: Links;
  readonly #handler: RequestHandler;
  readonly #maxBytes: number;
  readonly #byAddress = new Map<string, { readonly link: Promise<ReplyLink>; connections: number }>();
  #last: Promise<unknown> = Promise.resolve();

  constructor(links: Links, answer: RequestHandler, maxBytes: number) {
    this.#links = links;
    this.#handler = answer;
    this.#maxBytes = maxBytes;
  }

  async enter(from: string): Promise<ProxyUpstream> {
    const handleRequest: RequestHandler = (request) => {
      const answered = this.#last.then(() => this.#handler(request, from));
      this.#last = answered;
      return answered;
    };
    const known = this.#byAddress.get(from);
    const answerer = known ?? { link: this.#links.reply(behindAddress, handleRequest, this.#maxBytes), connections: 0 };
    this.#byAddress.set(from, answerer);
    answerer.connections++;
    const link = await answerer.link;
    return {
      address: parseTcpAddress(link.address),
      onClose: () => {
        if (--answerer.connections > 0) return;
        this.#byAddress.delete(from);
        void link.close();
      },
    };
  }

  async close(): Promise<void> {
    await Promise.all([...this.#byAddress.values()].map(async ({ link }) => (await link).close()));
  }
}
