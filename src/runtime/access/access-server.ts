/** The port of a node's access daemon. See docs/design/security.md. */
import { isLoopback } from "../addresses.ts";
import type { Listener } from "../runtime.ts";
import { type AccessKey, type ProtocolRuntime, receiveRequest } from "./access-protocol.ts";
import type { LocalAccounts } from "./accounts.ts";
import { describeAccount } from "./host-accounts.ts";
import { LineSocket } from "./line-socket.ts";
import { describeListener } from "./listener-check.ts";
import { serveTunnel } from "./tunnel.ts";

/** The content of a node's access.json. */
export interface AccessServerConfig extends AccessKey {
  /** The node's name or address in the allow list. */
  readonly host: string;
  /** True in a container, whose daemon leads the owner's connections to the other ports. Default: false. */
  readonly hasTunnels?: boolean;
}

/** Above this number of clients that haven't proved the key yet, the oldest is disconnected. */
const unprovenMax = 1024;

/**
 * Listens on all addresses, so that no other account can have the port at any of them. A host that is known by a
 * loopback address may share its network with other hosts, so it takes only that address. `describeNode` answers the
 * request `node`, with one line. Rejects with `NetError`.
 */
export function serveAccess(
  runtime: ProtocolRuntime,
  accounts: LocalAccounts,
  { host, port, key, hasTunnels = false }: AccessServerConfig,
  describeNode?: (args: readonly string[]) => Promise<string>,
): Promise<Listener> {
  const unproven = new Set<LineSocket>();
  const serve = async (socket: LineSocket): Promise<void> => {
    const [oldest] = unproven;
    if (oldest !== undefined && unproven.size >= unprovenMax && unproven.delete(oldest)) oldest.destroy();
    unproven.add(socket);
    const request = await receiveRequest(runtime, socket, key);
    unproven.delete(socket);
    if (request === null) return;
    const [verb, ...args] = request.words;
    if (verb === "connect" && hasTunnels) return serveTunnel(runtime, host, socket, request);
    if (verb === "account") request.respond(...(await describeAccount(accounts, host, socket, args)));
    if (verb === "listener") request.respond(await describeListener(accounts, host, socket, args));
    if (verb === "node" && describeNode !== undefined) request.respond(await describeNode(args));
    socket.end();
  };
  const address = isLoopback(host) && !hasTunnels ? { host, port } : { port };
  return runtime.net.listen({ ...address, isPublic: true }, (socket) => void serve(new LineSocket(socket)));
}
