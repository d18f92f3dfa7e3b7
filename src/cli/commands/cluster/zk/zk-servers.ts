/** Finds the servers for a `zk` command, connects to them, and sends four-letter-word commands. */

import { exitCodes, fromErrorData, isStormLabError, suggest, toErrorData } from "../../../../platform/base/index.ts";
import type { Runtime } from "../../../../runtime/index.ts";
import {
  type AuthInfo,
  askEachServer,
  formatHost,
  parseConnectString,
  type ZooKeeperClientOptions,
} from "../../../../zookeeper/index.ts";
import type { CommandContext } from "../../../command.ts";
import type { OptionsInput } from "../../../define-command.ts";
import { openClient } from "../../shared/storm-conf.ts";
import { printResult } from "../../shared/texts.ts";
import type { connectionOptions } from "./zk-options.ts";

export type ConnectionInput = OptionsInput<(typeof connectionOptions)[number]>;

export interface ZkServers {
  readonly runtime: Runtime;
  /** True if the servers are reachable only through the runtime's sockets. */
  readonly isForwarded: boolean;
  readonly servers: string;
  /** The credentials of the cluster that owns the servers. Null if the user specified the servers. */
  readonly clusterAuth: readonly AuthInfo[] | null;
}

/** The connection timeout, which is short because a user is waiting. */
const timeoutMs = 3000;
const refusalTimeoutMs = 1000;
/** This is zkCli's default. */
const sessionTimeoutMs = 30_000;

export async function findServers(context: CommandContext, input: ConnectionInput): Promise<ZkServers> {
  const { server } = input.options;
  if (server !== undefined) {
    const runtime = context.openRuntime({ name: "zk", level: "error" });
    return { runtime, isForwarded: false, servers: server, clusterAuth: null };
  }
  const { getZooKeeperAuth, getConnectString } = await import("../../../../storm/conf/index.ts");
  const { runtime, isForwarded, conf } = await openClient(context, input, "zk");
  return { runtime, isForwarded, servers: getConnectString(conf), clusterAuth: getZooKeeperAuth(conf) };
}

export function toClientOptions(
  servers: string,
  auth: readonly AuthInfo[],
  { options }: ConnectionInput,
): ZooKeeperClientOptions {
  const timeouts = { sessionTimeoutMs: options.timeout ?? sessionTimeoutMs, connectionTimeoutMs: timeoutMs };
  return { servers, auth, ...timeouts, skipsSlowServers: true };
}

/** Returns a more specific error if no server accepted a session. Other errors are returned unchanged. */
export async function explainSilence({ runtime, servers, clusterAuth }: ZkServers, error: unknown): Promise<unknown> {
  if (!isStormLabError(error) || error.exitCode !== exitCodes.noCluster) return error;
  // Send a four-letter-word command, because only in that response can a server say that it refuses this machine.
  const answer = await askEachServer(runtime, parseConnectString(servers), "ruok", refusalTimeoutMs).catch(
    (thrown: unknown) => thrown,
  );
  if (isStormLabError(answer, "SL-NOT-ALLOWED")) return answer;
  if (clusterAuth !== null || error.code !== "SL-ZK-UNREACHABLE") return error;
  // The default hint to start a cluster does not apply, because the user specified the servers.
  const hint = suggest(
    {
      en: "check the address, and start the server or a majority of its ensemble; run `{0}` to check a server's configuration",
      zh: "请检查地址，并启动该服务器或其 ensemble 中过半的服务器；运行 `{0}` 可检查服务器的配置文件",
    },
    "storm-lab doctor zoo.cfg",
  );
  return fromErrorData({ ...toErrorData(error), hint });
}

/** Sends a four-letter-word command. It needs no session, so servers without a quorum respond too. */
export async function askFourLetterWord(
  context: Pick<CommandContext, "globals" | "stdout">,
  { runtime, servers }: ZkServers,
  word: string,
): Promise<void> {
  const hosts = parseConnectString(servers);
  const answers = await askEachServer(runtime, hosts, word, timeoutMs);
  const silent = { en: "does not answer", zh: "没有应答（does not answer）" }[context.globals.language];
  for (const [index, host] of hosts.entries()) {
    const server = formatHost(host);
    const text = answers[index] ?? null;
    const lines = `${(text ?? silent).trimEnd()}\n`;
    printResult(context, { server, word, answer: text }, hosts.length === 1 ? lines : `${server}\n${lines}\n`);
  }
}
