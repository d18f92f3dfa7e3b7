/**
 * The version that this server reports: the ZooKeeper release whose protocol and formats it uses,
 * followed by storm-lab's own name.
 */

const zookeeperVersion = "3.8.4";
export const versionText = `${zookeeperVersion}-storm-lab, built on 2026-11-23 00:00 UTC`;
