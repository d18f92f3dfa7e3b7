/** Lets the clusters of all test files share one download of Apache ZooKeeper. */
import { cp } from "node:fs/promises";
import { dirname, join } from "node:path";
import { defaultSpec } from "../../provision/index.ts";
import { fetchZooKeeperJars } from "../../scripts/interop/apache-zookeeper-jars.ts";
import { resolveSoftware } from "../../src/software/index.ts";

/** Installs Apache ZooKeeper into `labHome` (a STORM_LAB_HOME), so that storm-lab does not download it. */
export async function shareZooKeeper(labHome: string, version = defaultSpec.apache.zookeeper): Promise<void> {
  const { home } = resolveSoftware(labHome, "apache-zookeeper", version);
  const { classPath } = await fetchZooKeeperJars(version);
  await cp(dirname(classPath), join(home, "lib"), { recursive: true });
}
