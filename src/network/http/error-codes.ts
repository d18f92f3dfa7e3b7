/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const httpErrorCodes: ErrorCodes = {
  "SL-HTTP-LISTEN": {
    meaning: "A daemon could not listen on its port for HTTP.",
    hint:
      "See which process has the port, or set another one, with `-1` for none: `drpc.http.port`, `storm-lab.nimbus.metrics.port`, " +
      "`storm-lab.supervisor.metrics.port`; or `ui.port`, and `metricsProvider.httpPort` of zoo.cfg.",
    zh: {
      meaning: "守护进程无法在它的 HTTP 端口上监听。",
      hint:
        "看哪个进程占用了端口，或换一个端口（-1 表示不用）：drpc.http.port、storm-lab.nimbus.metrics.port、" +
        "storm-lab.supervisor.metrics.port、ui.port，或 zoo.cfg 里的 metricsProvider.httpPort。",
    },
  },
};
