/** Sends each DRPC result to the server that the call came from, with one connection per server. */
import { getErrorMessage } from "../../../platform/base/index.ts";
import { formatAddress, type Runtime } from "../../../runtime/index.ts";
import type { Conf } from "../../topology/index.ts";
import { decodeReturnInfo, type ReturnInfo } from "./return-info.ts";
import { readSettings } from "./settings.ts";
import { type BorrowedSender, borrowSender } from "./shared-senders.ts";

export class ResultSenders {
  private readonly runtime: Runtime;
  private readonly maxFrameBytes: number;
  private readonly senders = new Map<string, BorrowedSender>();

  constructor(runtime: Runtime, conf: Conf) {
    this.runtime = runtime;
    this.maxFrameBytes = readSettings(conf).maxFrameBytes;
  }

  /** Sends a result, using the `returnInfo` that the DRPCSpout emitted. Rejects if the server did not receive it. */
  async send(returnInfo: unknown, result: string): Promise<void> {
    const info = decodeReturnInfo(returnInfo);
    if (info === null) throw new Error(`Result has no return information: ${JSON.stringify(returnInfo)}`);
    try {
      await this.getSender(info).send({ request_id: info.id, result });
    } catch (error) {
      throw new Error(
        `Could not send the result of call ${info.id} to ${describeDestination(info)}: ${getErrorMessage(error)}`,
      );
    }
  }

  async close(): Promise<void> {
    for (const sender of this.senders.values()) await sender.release();
  }

  private getSender(info: ReturnInfo): BorrowedSender {
    const name = describeDestination(info);
    const known = this.senders.get(name);
    if (known !== undefined) return known;
    const sender = borrowSender(this.runtime, info.host, info.port, this.maxFrameBytes);
    this.senders.set(name, sender);
    return sender;
  }
}

/** A LocalDRPC has an id instead of a host, and no port. */
function describeDestination({ host, port }: ReturnInfo): string {
  return port === 0 ? host : formatAddress(host, port);
}
