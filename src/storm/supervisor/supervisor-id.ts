/** Persists a supervisor's id in its local folder, so that it keeps its assignments after a restart. */
import { defineError, exitCodes } from "../../platform/base/index.ts";
import { LSSupervisorId } from "../../platform/wire/thrift/index.ts";
import { type Runtime, waitFor } from "../../runtime/index.ts";
import { type ClusterState, createUuid, type LocalState } from "../cluster-state/index.ts";
import type { SupervisorSettings } from "./settings.ts";

/** Storm's key in LocalState. */
const idKey = "supervisor-id";
const pollMs = 250;

/** Returns the saved id, or saves a new one. */
export async function loadSupervisorId(
  { random }: Runtime,
  localState: LocalState,
  { host }: SupervisorSettings,
): Promise<string> {
  const saved = await localState.get(idKey, LSSupervisorId);
  if (saved !== null) return saved.supervisor_id;
  const id = `${createUuid(random)}-${host}`;
  await localState.put(idKey, LSSupervisorId, { supervisor_id: id });
  return id;
}

/**
 * Throws SL-SUPERVISOR-ID if another supervisor has the same id, which happens when a local folder is copied. A
 * registration under another address may also be this supervisor's own from before a reboot. That one sends no
 * heartbeats, so this waits until its session has expired.
 */
export async function requireUniqueId(
  runtime: Runtime,
  state: ClusterState,
  id: string,
  { host, thriftPort, localDir, sessionTimeoutMs }: SupervisorSettings,
  signal: AbortSignal,
): Promise<void> {
  const fetchOther = async () => {
    const info = await state.getSupervisorInfo(id);
    return info?.hostname === host && info.server_port === thriftPort ? null : info;
  };
  const first = await fetchOther();
  if (first === null) return;
  const wait = {
    what: "an earlier registration to expire",
    intervalMs: pollMs,
    timeoutMs: 2 * sessionTimeoutMs,
    signal,
  };
  const verdict = await waitFor(runtime, wait, async () => {
    const other = await fetchOther();
    if (other === null) return "expired";
    return other.time_secs === first.time_secs ? undefined : "alive";
  });
  signal.throwIfAborted();
  if (verdict !== "expired")
    throw supervisorIdError({ id, hostname: first.hostname, server_port: first.server_port, localDir });
}

const supervisorIdError = defineError({
  code: "SL-SUPERVISOR-ID",
  meaning: {
    en: "Two supervisors have the same id because a local folder was copied or is shared.",
    zh: "两个 supervisor 的 id 相同：本地文件夹被复制过，或被共用。",
  },
  hint: {
    en: "set storm.local.dir in this node's storm.yaml to a new, empty folder, and start the supervisor again",
    zh: "在这个节点的 storm.yaml 里把 storm.local.dir 设为一个新的空文件夹，再重新启动 supervisor",
  },
  exitCode: exitCodes.conflict,
  describe: ({
    id,
    hostname,
    server_port,
    localDir,
  }: {
    id: string;
    hostname: string;
    server_port: number | undefined;
    localDir: string;
  }) => ({
    what: {
      en: `this supervisor has the same id (${id}) as the supervisor at ${hostname}:${server_port}`,
      zh: `这个 supervisor 的 id ${id} 与 ${hostname}:${server_port} 上的 supervisor 相同`,
    },
    why: {
      en: `the id is stored in ${localDir}, which was copied from that supervisor or is shared with it`,
      zh: `id 保存在 ${localDir} 里，而这个文件夹是从那个 supervisor 复制来的，或与它共用`,
    },
  }),
});
