/** Reads the DRPC server's settings from storm.yaml at startup. */
import { listenHost } from "../../runtime/index.ts";
import { listHostNames, type StormConf } from "../conf/index.ts";

export type DRPCSettings = Readonly<ReturnType<typeof readSettings>>;

export function readSettings(conf: StormConf) {
  const own = conf.get("storm.local.hostname");
  const httpPort = conf.getNumber("drpc.http.port");
  return {
    /** Null if the server listens on every address of the machine. */
    host: typeof own === "string" ? listenHost(own) : null,
    port: conf.getNumber("drpc.port"),
    /** The server's host names, used to validate HTTP requests. */
    names: listHostNames(conf),
    invocationsPort: conf.getNumber("drpc.invocations.port"),
    /** Null if HTTP is not served. */
    httpPort: httpPort === -1 ? null : httpPort,
    maxFrameBytes: conf.getNumber("drpc.max_buffer_size"),
    requestTimeoutMs: conf.getNumber("drpc.request.timeout.secs") * 1000,
    functionWaitingMax: conf.getNumber("storm-lab.drpc.function.waiting.max"),
  };
}
