/** Tests whether a TCP port accepts connections. */
import { NetError, type Runtime } from "../../src/runtime/index.ts";

const timeoutMs = 2000;

/** Returns the connection error's code, or null if the port accepts connections. */
export async function findConnectError(runtime: Runtime, host: string, port: number): Promise<string | null> {
  try {
    (await runtime.net.connect({ host, port, timeoutMs })).destroy();
    return null;
  } catch (error) {
    return error instanceof NetError ? error.code : String(error);
  }
}
