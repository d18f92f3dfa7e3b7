/** Refuses the versions of Apache's programs that a cluster cannot work with, before anything is downloaded. */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import { listFolderIfExists, type Runtime } from "../../src/runtime/index.ts";
import { apacheStormVersion, getSoftwareKind } from "../../src/software/index.ts";
import { getFirstVersion, stormSupports, zooKeeperSupports } from "../../src/storm/client/index.ts";
import { javaTuningKey } from "../../src/storm/conf/index.ts";
import { askServerVersion, parseConnectString } from "../../src/zookeeper/index.ts";
import { type ClusterSpec, defaultSpec, getWorkerStormVersion } from "../cluster/cluster-spec.ts";

/** Throws SL-APACHE-VERSION if Apache Storm's daemons could not start. An unknown version passes. */
export async function refuseOldSoftware(runtime: Runtime, spec: ClusterSpec): Promise<void> {
  if (spec.engine !== "apache-storm") return;
  refuseOldStorm(await listVersionedNames(runtime, spec.apache.storm));
  await refuseOldZooKeeper(runtime, spec);
}

/** Throws SL-APACHE-VERSION if the names of Storm's archive, folder or jars have a version that is too old. */
export function refuseOldStorm(names: readonly string[]): void {
  const version = findVersion(names, /(?:^|\bstorm(?:-core)?-)(\d+\.\d+(?:\.\d+)?)[^/]*$/);
  if (version !== null && !stormSupports(version, "install")) throw oldStormError(version);
}

/** Throws SL-APACHE-VERSION if Java workers cannot use the cluster's ZooKeeper. Only rewritten ones work with 3.4. */
export async function refuseOldZooKeeperForJava(runtime: Runtime, spec: ClusterSpec): Promise<void> {
  const isTuned = (spec.storm[javaTuningKey] ?? spec.pace !== "storm") !== false;
  if (!isTuned || getWorkerStormVersion(spec) !== apacheStormVersion) await refuseOldZooKeeper(runtime, spec);
}

/** Throws SL-APACHE-VERSION if Storm 2's own ZooKeeper client cannot use the cluster's ZooKeeper. */
async function refuseOldZooKeeper(runtime: Runtime, { zookeeper, apache }: ClusterSpec): Promise<void> {
  const { existing, engine } = zookeeper;
  const servers = existing.flatMap((address) => parseConnectString(address));
  const versions = await Promise.all(servers.map((server) => askServerVersion(runtime, server)));
  if (existing.length === 0 && engine === "apache")
    versions.push(
      findVersion(await listVersionedNames(runtime, apache.zookeeper), /(?:^|\bzookeeper-)(\d+\.\d+\.\d+)[^/]*$/),
    );
  const old = versions.find((version) => version !== null && !zooKeeperSupports(version, "storm2"));
  if (old != null) throw oldZooKeeperError(old, existing.length > 0 ? "zookeeper.existing" : "apache.zookeeper");
}

/** Returns the names that may contain the version of a source. A folder's own name is less reliable than its jars. */
async function listVersionedNames({ fs }: Runtime, source: string): Promise<string[]> {
  const folders = getSoftwareKind(source) === "folder" ? [`${source}/lib`, source] : [];
  return [...(await Promise.all(folders.map((folder) => listFolderIfExists(fs, folder)))).flat(), source];
}

function findVersion(names: readonly string[], pattern: RegExp): string | null {
  return names.flatMap((name) => pattern.exec(name)?.[1] ?? [])[0] ?? null;
}

const apacheVersionError = defineError({
  code: "SL-APACHE-VERSION",
  meaning: {
    en: "cluster.yaml selects a version of Apache Storm or Apache ZooKeeper that is too old.",
    zh: "cluster.yaml 选用的 Apache Storm 或 Apache ZooKeeper 版本太旧。",
  },
  hint: {
    en: "Remove the old version from cluster.yaml. Jars built for Storm 1 also run on the default versions.",
    zh: "从 cluster.yaml 里删掉旧版本。为 Storm 1 构建的 jar 在默认版本上也能运行。",
  },
  exitCode: exitCodes.preflight,
});

function oldStormError(version: string) {
  const first = getFirstVersion("storm", "install");
  const { storm, zookeeper } = defaultSpec.apache;
  return apacheVersionError({
    what: { en: `storm-lab cannot start Apache Storm ${version}`, zh: `storm-lab 无法启动 Apache Storm ${version}` },
    why: {
      en: `apache.storm in cluster.yaml specifies this version, but storm-lab can only set up Storm ${first} or later`,
      zh: `cluster.yaml 的 apache.storm 选用了这个版本，但 storm-lab 只能部署 Storm ${first} 或更新的版本`,
    },
    hint: suggest(
      {
        en: `remove apache: from cluster.yaml to use Storm ${storm} and ZooKeeper ${zookeeper}, which also run jars built \
for Storm 1. See \`{0}\` for how to use a manually installed cluster`,
        zh: `请从 cluster.yaml 中删除 apache:，改用 Storm ${storm} 和 ZooKeeper ${zookeeper}，它们也能运行为 Storm 1 构建的 jar。手动搭建的集群的用法见 \`{0}\``,
      },
      "storm-lab docs hand-built",
    ),
  });
}

/** `key` is the key of cluster.yaml that selects the servers. */
function oldZooKeeperError(version: string, key: string) {
  const first = getFirstVersion("zookeeper", "storm2");
  return apacheVersionError({
    what: {
      en: `Apache Storm's daemons and unmodified Java workers cannot use ZooKeeper ${version}`,
      zh: `Apache Storm 的守护进程和未经修改的 Java worker 无法使用 ZooKeeper ${version}`,
    },
    why: {
      en: `${key} in cluster.yaml specifies this version, but Storm 2's ZooKeeper client requires ${first} or later`,
      zh: `cluster.yaml 的 ${key} 指定了该版本，但 Storm 2 的 ZooKeeper 客户端需要 ${first} 或更新的版本`,
    },
    hint: suggest(
      {
        en: `remove ${key} from cluster.yaml and run \`{0}\`. If the cluster already exists, first remove it and its \
topologies with \`{1}\``,
        zh: `请从 cluster.yaml 中删除 ${key}，再运行 \`{0}\`。如果集群已存在，请先用 \`{1}\` 删除集群及其 topology`,
      },
      "storm-lab up",
      "storm-lab down",
    ),
  });
}
