/** The calls by which the ui daemon reads the logs of another machine. Apache Storm does not know them. */
import { list } from "../containers.ts";
import { method } from "../service.ts";
import { optional, required, struct } from "../struct.ts";
import { binary, bool, double, i32, i64, string } from "../types.ts";

const name = required(1, string);
const isDaemon = required(2, bool);

const LogInfo = struct("LogInfo", { name, isDaemon, size: required(3, i64), modifiedMs: required(4, double) });

/** `size` is that of the whole file. Without it, the node has no such log. */
const LogPart = struct("LogPart", { size: optional(1, i64), bytes: required(2, binary) });

export const supervisorLogs = {
  /** With a topology's id, it lists only the logs of its workers. */
  listLogs: method({ id: optional(1, string) }, list(LogInfo)),
  /** The response may have fewer bytes than `length`. */
  readLog: method({ name, isDaemon, position: required(3, i64), length: required(4, i32) }, LogPart),
};
