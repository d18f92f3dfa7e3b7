/** The checks before and after `start` and `restart`, which leave the daemons' files as they are. */
import { defineError, exitCodes, suggest } from "../../src/platform/base/index.ts";
import type { Runtime } from "../../src/runtime/index.ts";
import { readStormConf } from "../../src/storm/conf/index.ts";
import { loadZooKeeperServer } from "../../src/zookeeper/index.ts";
import type { ClusterLayout, Daemon } from "../cluster/layout.ts";
import type { LaunchedDaemon } from "../machine/launch-daemon.ts";
import type { ProvisionContext } from "../site/provision-context.ts";
import { fetchServerRole } from "../zookeeper-ensemble/servers.ts";
import { checkDaemons, type WatchedDaemon } from "./daemon-watch.ts";
import { requireListening } from "./verify.ts";

const pollMs = 50;

/** Throws SL-DAEMON-FILE-MISSING. */
export async function requireConfigFiles({ fs }: Runtime, cluster: string, daemons: readonly Daemon[]): Promise<void> {
  for (const { id, configFiles } of daemons)
    for (const file of configFiles) if ((await fs.stat(file)) === null) throw fileMissingError(cluster, id, file);
}

/** Throws the error with which a daemon would reject its zoo.cfg or storm.yaml. Apache's daemons are not checked. */
export async function requireValidConfigs(runtime: Runtime, daemons: readonly Daemon[]): Promise<void> {
  for (const { role, configFiles } of daemons.filter(({ args }) => !args.includes("--apache"))) {
    const [file] = configFiles;
    if (file?.endsWith("/zoo.cfg")) await (await loadZooKeeperServer()).readZooConfig(runtime, file);
    if (!file?.endsWith("/storm.yaml")) continue;
    const [refusal] = Object.values((await readStormConf(runtime, { file, candidates: [], overrides: [] })).refusals);
    if (refusal !== undefined && (role === "nimbus" || role === "supervisor")) throw refusal;
  }
}

/**
 * Waits until the launched daemons listen on their ports. Apache's nimbus and supervisor do so only after they have
 * reached ZooKeeper, so they are not awaited while it is down. Rejects with SL-DAEMON-ENDED, SL-PORT-BUSY and
 * SL-UP-DEADLINE.
 */
export async function waitUntilListening(
  context: ProvisionContext,
  layout: ClusterLayout,
  launched: readonly LaunchedDaemon[],
): Promise<void> {
  const { runtime } = context;
  const needsZooKeeper = ({ role, args }: Daemon) => role !== "zookeeper" && args.includes("--apache");
  const daemons = layout.daemons.filter(({ id }) => launched.some((one) => one.id === id));
  const servers = daemons.some(needsZooKeeper) ? layout.zooKeepers : [];
  const roles = await Promise.all(servers.map((server) => fetchServerRole(runtime, server)));
  let watched: readonly WatchedDaemon[] = daemons.map((daemon) => ({
    daemon,
    process: launched.find(({ id }) => id === daemon.id),
    isStarting: !needsZooKeeper(daemon) || roles.some((role) => role !== "looking"),
  }));
  await requireListening(runtime, layout, pollMs, async () => {
    watched = await checkDaemons(context, watched, false);
    return watched;
  });
}

const fileMissingError = defineError({
  code: "SL-DAEMON-FILE-MISSING",
  meaning: {
    en: "A daemon cannot start because its configuration file is missing.",
    zh: "守护进程的配置文件不存在，无法启动。",
  },
  hint: { en: "Run `storm-lab up` to recreate the file.", zh: "运行 `storm-lab up` 可重新生成该文件。" },
  exitCode: exitCodes.preflight,
  describe: (cluster: string, id: string, file: string) => ({
    what: { en: `${id} cannot start: ${file} does not exist`, zh: `${id} 无法启动：${file} 不存在` },
    why: { en: "the file was deleted or has not been created yet", zh: "该文件已被删除，或尚未生成" },
    hint: suggest(
      { en: "run `{0}` to create the file and start the daemon", zh: "运行 `{0}` 生成该文件并启动守护进程" },
      `storm-lab up --cluster ${cluster}`,
    ),
  }),
});
