/** Builds the JVM options that enable the Netty extension in `extension/`. */

/** Java caches DNS lookups for 30 s by default. HostName.java resolves every 5 s and needs a fresh result each time. */
const nameCacheSecs = 4;

/**
 * Returns the JVM options. Workers listen on the loopback `address`. If it is null, they listen on all interfaces and
 * enforce the cluster's allow list.
 */
export function listListenOptions(address: string | null): string[] {
  return [
    "-Dorg.apache.storm.shade.io.netty.bootstrap.extensions=serviceload",
    address === null ? `-Dsun.net.inetaddr.ttl=${nameCacheSecs}` : `-Dstorm-lab.listen.address=${address}`,
  ];
}
