/** Shares one reference-counted connection per DRPC server among the components of a process. */
import type { Runtime } from "../../../runtime/index.ts";
import { createLocalSender, RemoteSender, type ResultSender } from "./result-sender.ts";

export interface BorrowedSender extends ResultSender {
  release(): Promise<void>;
}

interface Shared {
  readonly sender: RemoteSender;
  users: number;
}

const senders = new WeakMap<Runtime, Map<string, Shared>>();

/** If `port` is 0, `host` is the id of a LocalDRPC. */
export function borrowSender(runtime: Runtime, host: string, port: number, maxFrameBytes: number): BorrowedSender {
  if (port === 0) return { ...createLocalSender(host), release: async () => {} };
  const own = senders.get(runtime) ?? new Map<string, Shared>();
  senders.set(runtime, own);
  const name = `${host}:${port}`;
  const shared = own.get(name) ?? { sender: new RemoteSender(runtime, host, port, maxFrameBytes), users: 0 };
  own.set(name, shared);
  shared.users++;
  return {
    send: (result) => shared.sender.send(result),
    release: async () => {
      if (--shared.users > 0) return;
      own.delete(name);
      await shared.sender.close();
    },
  };
}
