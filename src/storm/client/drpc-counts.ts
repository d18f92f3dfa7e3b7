/** Reads a function's call counts by outcome from the DRPC server's Prometheus endpoint. */
import type { Runtime } from "../../runtime/index.ts";
import { exchangeHttp } from "./http-exchange.ts";

export interface DRPCCounts {
  readonly executed: number;
  readonly answered: number;
  readonly failed: number;
  readonly waiting: number;
  /** Calls that took more than half a second. */
  readonly late: number;
}

const timeoutMs = 5000;

/** Fetches the counts from the server's `drpc.http.port`. Rejects with NetError if the server does not respond. */
export async function fetchDrpcCounts(
  runtime: Runtime,
  host: string,
  port: number,
  functionName: string,
): Promise<DRPCCounts> {
  const pieces: Uint8Array[] = [];
  await exchangeHttp(runtime, {
    host,
    port,
    method: "GET",
    target: "/metrics",
    headers: {},
    connectTimeoutMs: timeoutMs,
    silenceMs: timeoutMs,
    onHead: () => {},
    onBody: (piece) => void pieces.push(piece),
  });
  return parseCounts(Buffer.concat(pieces).toString("utf8"), functionName);
}

/** Returns zeros for a function that was never called. */
function parseCounts(page: string, functionName: string): DRPCCounts {
  const label = `function="${functionName}"`;
  const lines = page.split("\n").filter((line) => line.includes(`{${label}`));
  const sum = (start: string) =>
    lines.reduce((total, line) => total + (line.startsWith(start) ? Number(line.slice(line.lastIndexOf(" "))) : 0), 0);
  const answered = sum("storm_drpc_answered_calls_total{");
  return {
    executed: sum("storm_drpc_execute_calls_total{"),
    answered,
    failed: sum("storm_drpc_failed_calls_total{"),
    waiting: sum("storm_drpc_waiting_calls{"),
    late: answered - sum(`storm_drpc_answer_seconds_bucket{${label},le="0.5"}`),
  };
}
