/** Encodes and decodes the return address that Storm's DRPCSpout emits with each call: JSON `{"id","host","port"}`. */

export interface ReturnInfo {
  /** The id of the request. */
  readonly id: string;
  /** The host of the server's invocations port, or the name of a LocalDRPC when the port is 0. */
  readonly host: string;
  readonly port: number;
}

export function encodeReturnInfo({ id, host, port }: ReturnInfo): string {
  return JSON.stringify({ id, host, port });
}

/** Returns null if the text is malformed. */
export function decodeReturnInfo(text: unknown): ReturnInfo | null {
  try {
    const { id, host, port } = JSON.parse(String(text)) as Record<string, unknown>;
    if (typeof id !== "string" || typeof host !== "string" || !Number.isInteger(port)) return null;
    return { id, host, port: port as number };
  } catch {
    return null;
  }
}
