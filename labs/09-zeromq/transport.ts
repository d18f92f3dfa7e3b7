/** The transport that the student tries after tcp. */
import { isWindows } from "storm-lab/lab";

/** ipc needs Unix sockets, which old versions of Windows and Wine 10 lack. So the lab takes WebSocket on Windows. */
export const otherTransport = isWindows
  ? { name: "ws", address: "ws://127.0.0.1:5556" }
  : { name: "ipc", address: "ipc://tasks.ipc" };
