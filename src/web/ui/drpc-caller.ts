/** Calls DRPC functions for the web UI. */
import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";
import { callFunction, listDrpcServers } from "../../storm/client/index.ts";
import type { StormConf } from "../../storm/conf/index.ts";

const timeoutMs = 60_000;
const waitingMax = 100;

export function createDrpcCaller(runtime: Runtime, conf: StormConf) {
  const closed = new AbortController();
  let waiting = 0;
  return {
    /** Calls a DRPC function. Rejects with SL-UI-BUSY and the errors of `callFunction`. */
    call: async (functionName: string, args: string): Promise<string> => {
      if (waiting >= waitingMax) throw busyError();
      waiting++;
      try {
        return await callFunction({
          ...{ runtime, functionName, args, timeoutMs },
          servers: listDrpcServers(conf),
          waitsForTimeout: false,
          signal: closed.signal,
          findConf: async () => conf,
        });
      } finally {
        waiting--;
      }
    },
    close: async () => closed.abort(),
  };
}

const busyError = defineError({
  code: "SL-UI-BUSY",
  meaning: {
    en: "The UI has too many pending DRPC calls to accept another.",
    zh: "UI 中等待响应的 DRPC 调用过多，无法接受新的调用。",
  },
  hint: suggest(
    {
      en: "wait for them to finish, or call the DRPC server directly: {0}",
      zh: "请等待这些调用结束，或直接调用 DRPC 服务器：{0}",
    },
    "storm-lab drpc call FUNCTION ARGUMENT",
  ),
  exitCode: exitCodes.conflict,
  describe: () => ({
    what: {
      en: `${waitingMax} DRPC calls from the UI are still waiting for a response`,
      zh: `来自 UI 的 ${waitingMax} 个 DRPC 调用仍在等待响应`,
    },
    why: {
      en: "the UI is meant for trying functions out, not for bulk calls",
      zh: "UI 仅用于试用函数，不适合批量调用",
    },
  }),
});
