/** The calls by which the ui daemon reads the logs of another machine. Apache Storm does not have these calls. */
import { list } from "../containers.ts";
import { method } from "../service.ts";
import { optional, required, struct } from "../struct.ts";
import { binary, bool, double, i32, i64, string } from "../types.ts";

const name = required(1, string);
const isDaemon = required(2, bool);

const LogInfo = struct("LogInfo", { name, isDaemon, size: required(3, i64), modifiedMs: required(4, double) });

/** A range of a log. `size` is the size of the whole file, and is absent if the log does not exist. */
const LogPart = struct("LogPart", { size: optional(1, i64), bytes: required(2, binary) });

export const supervisorLogs = {
  /** Lists the node's logs or, given a topology id, only the logs of that topology's workers. */
  listLogs: method({ id: optional(1, string) }, list(LogInfo)),
  /** The response may have fewer bytes than `length`. */
  readLog: method({ name, isDaemon, position: required(3, i64), length: required(4, i32) }, LogPart),
};
