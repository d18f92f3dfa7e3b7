/** Opens the debugger's port of a local run, and prints it. */
import { createTranslator } from "../../../../platform/i18n/index.ts";
import { loopbackAddress, type Runtime, tryListen, waitForInspector } from "../../../../runtime/index.ts";
import { debuggerPortError } from "../../../../storm/conf/index.ts";
import { describeAttaching, openDebuggerWarning } from "../debugger-option.ts";
import { suspendSignalListeners } from "./blocked-loop.ts";
import type { Screen } from "./screen.ts";

/** The default debugger ports of IDEs. */
const usualPorts = { java: 5005, node: 9229 } as const;
const anyPort = { host: loopbackAddress, port: 0 } as const;

const texts = {
  waiting: { en: "waiting for a debugger at 127.0.0.1:{port}", zh: "正在 127.0.0.1:{port} 等待调试器" },
  taken: { en: "that port was just taken by another program", zh: "该端口刚被其他程序占用" },
  stays: { en: "with a debugger, the run continues until Ctrl-C", zh: "使用调试器时，运行会持续到按 Ctrl-C" },
  oneProcess: { en: "with a debugger, all tasks run in one process", zh: "使用调试器时，所有 task 都在一个进程里运行" },
} as const;

/** Returns the usual port, or any other if that is taken. */
export function chooseDebuggerPort(runtime: Runtime, kind: keyof typeof usualPorts): Promise<number> {
  return tryListen(runtime, { ...anyPort, port: usualPorts[kind] }).catch(() => tryListen(runtime, anyPort));
}

/** `port` is null if the user's own JVM option opens the debugger port. */
export function announceJavaDebugger(screen: Screen, port: number | null): void {
  screen.printNote(createTranslator(texts, screen.t.language)("stays"));
  if (port !== null) printPort(screen, port, true);
}

/** Resolves when a debugger has attached to this process. `workers` is the requested worker count. */
export async function waitForNodeDebugger(runtime: Runtime, screen: Screen, workers: number): Promise<void> {
  const t = createTranslator(texts, screen.t.language);
  if (workers > 1) screen.printNote(t("oneProcess"));
  const waitAt = (port: number) => {
    printPort(screen, port, false);
    suspendSignalListeners(runtime.timers);
    return waitForInspector(port);
  };
  if (waitAt(await chooseDebuggerPort(runtime, "node"))) return;
  // Another run that started at the same time may have taken the port, so retry with any free port.
  screen.printNote(t("taken"));
  const port = await tryListen(runtime, anyPort);
  if (!waitAt(port)) throw debuggerPortError(port);
}

function printPort(screen: Screen, port: number, isJava: boolean): void {
  const { language } = screen.t;
  screen.printNote(openDebuggerWarning[language]);
  screen.printNote(createTranslator(texts, language)("waiting", { port: String(port) }));
  screen.printNote(`  ${describeAttaching(port, isJava)[language]}`);
}
