/** Reads the stack traces that Java prints. Source: the documentation of Throwable.printStackTrace. */
import { splitLines } from "../../platform/base/index.ts";

export interface JavaException {
  /** The class without its package, such as `NoClassDefFoundError`. */
  readonly type: string;
  /** The first line of the message. An empty string means that there is none. */
  readonly message: string;
  /** The innermost call first, such as `org.example.Main.main(Main.java:12)`. */
  readonly frames: readonly string[];
}

/**
 * Thrift's exceptions print no package, and their fields
 * in brackets: `AlreadyAliveException(msg:words is already active)`.
 */
const headLine =
  /^(?:Caused by: |Exception in thread "[^"]*" )?(?:(?:[a-z]\w*\.)+([\w$]*(?:Exception|Error))(?:: (.*))?|(\w+Exception)\(msg:(.*)\))$/;
const frameLine = /^\s+at (?:[\w.]+\/)?(\S+\(.*?\))/;

/**
 * Returns the first exception in `text`, followed by its causes. The last one is the original cause.
 * Returns none if there is no exception.
 *
 * @example
 * readJavaException("java.lang.IllegalStateException: closed\n\tat Main.main(Main.java:3)")[0]?.type;
 * // "IllegalStateException"
 */
export function readJavaException(text: string): JavaException[] {
  const chain: { type: string; message: string; frames: string[] }[] = [];
  for (const line of splitLines(text)) {
    const head = headLine.exec(line.trimEnd());
    if (head !== null && chain.length > 0 && !line.startsWith("Caused by: ")) break;
    if (head !== null) chain.push({ type: head[1] ?? head[3] ?? "", message: head[2] ?? head[4] ?? "", frames: [] });
    else chain.at(-1)?.frames.push(...(frameLine.exec(line)?.slice(1) ?? []));
  }
  return chain;
}

/** Returns `Type: message`, or only the type. */
export function formatJavaException({ type, message }: JavaException): string {
  return message === "" ? type : `${type}: ${message}`;
}

/**
 * Returns the component whose executor thread or subprocess `text` names, or null. Source: Executor.execute and
 * ShellBolt.die of Storm 2.8.
 */
export function findComponentInLog(text: string): string | null {
  const found = /Thread-\d+-(.+?)-executor\[\d+, \d+\]|ProcessInfo pid:\S+ name:(.*?) exitCode:/.exec(text);
  return found?.[1] ?? found?.[2] ?? null;
}
