/** The options of Java that switch on the Netty extension in `extension/`. */

/**
 * Java keeps the addresses of a name for 30 s by default.
 * HostName.java asks every 5 s, and must then get a fresh answer.
 */
const nameCacheSecs = 4;

/**
 * `address`: the loopback address on which workers listen.
 * Null means that they listen on every address, and follow the cluster's allow list.
 */
export function listListenOptions(address: string | null): string[] {
  return [
    "-Dorg.apache.storm.shade.io.netty.bootstrap.extensions=serviceload",
    address === null ? `-Dsun.net.inetaddr.ttl=${nameCacheSecs}` : `-Dstorm-lab.listen.address=${address}`,
  ];
}
