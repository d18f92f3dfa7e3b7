/**
 * Replaces a link when either of its machines gets a new address. ZeroMQ would connect again only when TCP gives up.
 */
import { parseAddress } from "../addresses.ts";
import type { Links, Log, Net, PushLink } from "../runtime.ts";

/** Opens a link to `address`. Frames that are in flight during an address change are lost, as when the peer dies. */
export function openReroutedLink(links: Pick<Links, "push">, address: string, net: Net, log: Log): PushLink {
  let link = links.push(address);
  const target = /^tcp:\/\/.+:\d+$/.test(address) ? parseAddress(address) : null;
  if (target?.kind !== "tcp") return link;
  const watch = net.watchRoute?.(target.host, (reason) => {
    log.warn(`Connecting to ${address} again: ${reason}`);
    const stale = link;
    link = links.push(address);
    stale.close().catch(() => {});
  });
  return {
    address: link.address,
    send: (frame) => link.send(frame),
    close: (lingerMs) => {
      watch?.cancel();
      return link.close(lingerMs);
    },
  };
}
