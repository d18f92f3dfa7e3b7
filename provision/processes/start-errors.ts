/** Reports why a daemon cannot start: a port is in use, or the daemon has exited. */

import { defineError, exitCodes, type StormLabError, suggest } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import {
  describeListenFailure,
  findOtherAccount,
  isPortTaken,
  type NetError,
  type Runtime,
  withTimeout,
} from "../../src/runtime/index.ts";
import type { ClusterLayout, Daemon, PlannedPort } from "../cluster/layout.ts";
import { readExitReason } from "../machine/exit-reason.ts";
import { findListenError, type LaunchedDaemon } from "../machine/launch-daemon.ts";
import type { ManagedProcess } from "../machine/managed-process.ts";
import type { PortHolder, ProvisionContext } from "../site/provision-context.ts";

/** Throws SL-PORT-BUSY if a port that a local cluster newly needs is in use. */
export async function requireNewPorts(
  context: ProvisionContext,
  now: ClusterLayout,
  desired: ClusterLayout,
): Promise<void> {
  const own = new Set(now.daemons.flatMap(({ ports }) => ports.map(({ port }) => port)));
  const fresh = desired.daemons.map((daemon) => ({
    ...daemon,
    ports: daemon.ports.filter(({ port }) => !own.has(port)),
  }));
  await requireFreePorts(context, fresh, new Map());
}

/**
 * Throws SL-PORT-BUSY if a port of these daemons is in use, and SL-DAEMON-LISTEN if it fails otherwise. The ports of
 * the running `workers` are skipped, because a restarted supervisor adopts its workers.
 */
export async function requireFreePorts(
  { runtime, portHolder }: Pick<ProvisionContext, "runtime" | "portHolder">,
  daemons: readonly Pick<Daemon, "id" | "ports">[],
  workers: ReadonlyMap<string, readonly ManagedProcess[]>,
): Promise<void> {
  for (const { id, ports } of daemons) {
    const taken = new Set(workers.get(id)?.map((worker) => Number(worker.id.slice(worker.id.lastIndexOf(":") + 1))));
    for (const { host, port, use, isProxied } of ports) {
      const problem = isProxied || taken.has(port) ? null : await findListenError(runtime, host, port);
      if (problem === null) continue;
      if (!isPortTaken(problem)) throw cannotListenError(id, `${host}:${port}`, problem);
      const account = await findOtherAccount(runtime, { host, port });
      if (account !== null) throw otherAccountsPortError(id, port, account);
      throw takenPortError({ host, port, use }, await portHolder(host, port), problem);
    }
  }
}

/** Returns the error for a daemon that exited unexpectedly. `isUndone` means that a rollback may remove the log. */
export async function daemonExitedError(
  runtime: Runtime,
  { id, outputFile, outputOffset, child }: Pick<LaunchedDaemon, "id" | "outputFile"> & Partial<LaunchedDaemon>,
  isUndone = true,
): Promise<StormLabError> {
  const exit = await child?.exited;
  const status =
    exit === undefined ? null : { en: exit.signal ?? `code ${exit.code}`, zh: exit.signal ?? `退出码 ${exit.code}` };
  return daemonEndedError({ id, status, isUndone, ...(await readExitReason(runtime, outputFile, outputOffset)) });
}

function otherAccountsPortError(daemon: string, port: number, account: string): StormLabError {
  return portBusyError({
    what: {
      en: `${daemon} cannot start because user "${account}" is using port ${port}`,
      zh: `${daemon} 无法启动，因为用户“${account}”正在使用端口 ${port}`,
    },
    why: { en: "two programs cannot listen on the same port", zh: "两个程序不能监听同一个端口" },
    hint: suggest(
      {
        en: "run `{0}` to move your cluster to free ports; its data is kept",
        zh: "运行 `{0}` 将集群改到空闲端口，数据会保留",
      },
      "storm-lab up --ports free",
    ),
  });
}

const portBusyError = defineError({
  code: "SL-PORT-BUSY",
  meaning: {
    en: "A port that a daemon needs is in use by another program.",
    zh: "守护进程所需的端口已被其他程序占用。",
  },
  hint: suggest(
    {
      en: "run `{0}` to use other ports, or stop the program that is using the port",
      zh: "运行 `{0}` 改用其他端口，或停止占用端口的程序",
    },
    "storm-lab up --ports free",
  ),
  exitCode: exitCodes.conflict,
});

function takenPortError({ host, port, use }: PlannedPort, holder: PortHolder | null, cause: NetError): StormLabError {
  const by = holder === null ? null : `${holder.pid} (${holder.command.slice(0, commandMax)})`;
  return portBusyError({
    what:
      by === null
        ? {
            en: `cannot use port ${port} on ${host} for ${use.en} (${cause.code})`,
            zh: `无法监听 ${host} 的端口 ${port}（用于 ${use.zh}）：${cause.code}`,
          }
        : {
            en: `port ${port} on ${host}, needed for ${use.en}, is in use by process ${by}`,
            zh: `${host} 的端口 ${port}（用于 ${use.zh}）已被进程 ${by} 占用`,
          },
    why: describeListenFailure(cause),
    cause,
  });
}

const cannotListenError = defineError({
  code: "SL-DAEMON-LISTEN",
  meaning: {
    en: "A daemon cannot listen on its address, although no other program is using the port.",
    zh: "守护进程无法监听其地址，但端口并未被其他程序占用。",
  },
  hint: suggest(
    { en: "run `{0}` to check the names and addresses of all machines", zh: "运行 `{0}` 检查所有机器的主机名和地址" },
    "storm-lab doctor",
  ),
  exitCode: exitCodes.preflight,
  describe: (daemon: string, address: string, cause: NetError) => ({
    what: {
      en: `${daemon} cannot listen on ${address}: ${cause.message}`,
      zh: `${daemon} 无法监听 ${address}：${cause.message}`,
    },
    why: describeListenFailure(cause),
    cause,
  }),
});

/** The length to which a command line is truncated for display. */
const commandMax = 60;

/** A daemon with a full disk or a wrong configuration exits within about this time after writing its pid file. */
const survivalMs = 300;

/** Throws SL-DAEMON-ENDED if a daemon exits immediately. Does not wait for readiness, which may need other daemons. */
export async function requireSurvival(runtime: Runtime, launched: readonly LaunchedDaemon[]): Promise<void> {
  if (launched.length === 0) return;
  const firstEnded = Promise.race(launched.map((daemon) => daemon.child.exited.then(() => daemon)));
  const ended = await withTimeout<LaunchedDaemon | null>(runtime.timers, survivalMs, firstEnded, () => null);
  if (ended !== null) throw await daemonExitedError(runtime, ended, false);
}

const daemonEndedError = defineError({
  code: "SL-DAEMON-ENDED",
  meaning: {
    en: "A daemon exited while the cluster was starting. The error shows its last output.",
    zh: "集群启动时有守护进程退出了。错误信息里附有它最后的输出。",
  },
  hint: { en: "Check the end of the log file shown in the error.", zh: "请查看错误信息中所示日志的末尾。" },
  exitCode: exitCodes.preflight,
  describe: ({
    id,
    status,
    what,
    why,
    isUndone,
    hint,
  }: {
    id: string;
    /** The signal or exit code. Null means that it is unknown. */
    status: Text | null;
    what: string;
    why: Text;
    isUndone: boolean;
    hint: string | null;
  }) => ({
    what: {
      en: `${id} exited during startup${status === null ? "" : ` (${status.en})`}: ${what || "no output"}`,
      zh: `${id} 在启动时退出${status === null ? "" : `（${status.zh}）`}：${what || "没有任何输出"}`,
    },
    why,
    details: { daemon: id },
    hint: isUndone
      ? suggest(
          {
            en: `${hint ?? "fix the reported problem"}; run \`{0}\` to try again and keep the logs if it fails`,
            zh: `${hint ?? "请解决上述问题"}；运行 \`{0}\` 可重试，并在失败时保留日志`,
          },
          "storm-lab up --retain",
        )
      : suggest(
          {
            en: `${hint ?? "fix the reported problem"}, then run \`{0}\``,
            zh: `${hint ?? "请解决上述问题"}，然后运行 \`{0}\``,
          },
          `storm-lab start ${id}`,
        ),
  }),
});
