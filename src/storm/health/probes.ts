/** Probes the health of a daemon, using that daemon's protocol. */
import { type Calls, connectThrift } from "../../network/rpc/index.ts";
import { isStormLabError } from "../../platform/base/index.ts";
import { type ClusterSummary, isApplicationError, Nimbus } from "../../platform/wire/thrift/index.ts";
import { type Runtime, stretchTimeout, withTimeout } from "../../runtime/index.ts";
import { askServerMode } from "../../zookeeper/index.ts";
import { fetchDrpcStatus } from "../client/index.ts";
import { type DaemonFacts, type ExpectedDaemon, hasLeader } from "./facts.ts";

type Address = NonNullable<ExpectedDaemon["address"]>;
export type NimbusRequest<T> = (calls: Calls<typeof Nimbus.methods>) => Promise<T>;

export interface ProbeResult extends Pick<DaemonFacts, "responds" | "mode" | "drpc"> {
  readonly summary?: ClusterSummary;
}

/**
 * The timeout of a probe. It is short so that one missing response does not delay the next probe of a starting daemon.
 */
const responseTimeoutMs = 2000;
/** Daemons reject unknown Host headers, but always accept localhost. */
const metricsRequest = "GET /metrics HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
const responseLengthMax = 1024 * 1024;

/** Never rejects. */
export async function probeDaemon(
  runtime: Runtime,
  { role, host, address, connectFailure }: ExpectedDaemon,
): Promise<ProbeResult> {
  if (address === null) return { responds: null };
  if (connectFailure === "unreachable") return { responds: false };
  if (role === "nimbus") return probeNimbus(runtime, address, host);
  if (role === "zookeeper") {
    const mode = await askServerMode(runtime, address);
    return mode === null ? { responds: false } : { responds: true, mode };
  }
  if (role === "drpc") return probeDrpc(runtime, address);
  return { responds: (await fetchMetricsResponse(runtime, address)) !== "" };
}

/** A server that refuses this machine has responded, too. */
function probeDrpc(runtime: Runtime, address: Address): Promise<ProbeResult> {
  return fetchDrpcStatus(runtime, address).then(
    (drpc) => ({ responds: true, drpc }),
    (error: unknown) => ({ responds: isStormLabError(error, "SL-NOT-ALLOWED") }),
  );
}

/** Calls a specific nimbus, leader or not, with a timeout of two seconds per request. Rejects if a request fails. */
export async function callNimbusAt<T>(
  runtime: Runtime,
  { host, port }: Address,
  request: NimbusRequest<T>,
): Promise<T> {
  const timeoutMs = stretchTimeout(runtime.timers, responseTimeoutMs);
  await using nimbus = await connectThrift({
    runtime,
    host,
    port,
    service: Nimbus,
    connectTimeoutMs: timeoutMs,
    timeoutMs,
  });
  return await request(nimbus.calls);
}

async function probeNimbus(runtime: Runtime, address: Address, host: string): Promise<ProbeResult> {
  const [summary, knowsNoLeader] = await Promise.all([
    callNimbusAt(runtime, address, (calls) => calls.getClusterInfo()).catch(() => null),
    callNimbusAt(runtime, address, (calls) => calls.getLeader({})).then(
      () => false,
      // Thrift has no null, so a nimbus that knows no leader sends no result.
      (error: unknown) => isApplicationError(error, "MISSING_RESULT"),
    ),
  ]);
  if (summary === null) return knowsNoLeader ? { responds: true, mode: "looking" } : { responds: false };
  if (!hasLeader(summary)) return { responds: true, mode: "looking", summary };
  const leads = summary.nimbuses.length === 1 || summary.nimbuses.some((each) => each.isLeader && each.host === host);
  return { responds: true, mode: leads ? "leader" : "standby", summary };
}

/**
 * Returns the raw HTTP response to a request for /metrics, or "" if none comes within two seconds. Connecting alone is
 * not enough, because a container engine accepts connections on all published ports.
 */
export async function fetchMetricsResponse({ net, timers }: Runtime, { host, port }: Address): Promise<string> {
  const timeoutMs = stretchTimeout(timers, responseTimeoutMs);
  const socket = await net.connect({ host, port, timeoutMs }).catch(() => null);
  if (socket === null) return "";
  const { promise: ended, resolve: end } = Promise.withResolvers<void>();
  const decoder = new TextDecoder();
  let response = "";
  const receive = (bytes: Uint8Array) => {
    response += decoder.decode(bytes, { stream: true });
    if (response.length > responseLengthMax) end();
  };
  socket.handle({ data: receive, close: () => end() });
  socket.write(Buffer.from(metricsRequest));
  await withTimeout(timers, timeoutMs, ended, () => {});
  socket.destroy();
  return response;
}
