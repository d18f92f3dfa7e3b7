/** Calls `storm-lab node` on a host. */

import { fromErrorData, readJson, type StormLabError, suggest, writeJson } from "../../src/platform/base/index.ts";
import type { TopicRecord } from "../../src/services/servers.ts";
import { executableFormat } from "../../src/software/index.ts";
import type { ClusterLayout } from "../cluster/layout.ts";
import type { PlanStep } from "../plan/actions.ts";
import type { Host } from "../site/host.ts";
import { hostProgramError } from "./errors.ts";
import type { NodeLine, NodeRequest, NodeResponses } from "./node-messages.ts";

export interface CallOptions {
  readonly onStep?: (step: PlanStep) => void;
  readonly onRecord?: (record: TopicRecord) => void;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Sends a request to a node. Rejects with the remote error, with a connection error, or with SL-HOST-PROGRAM if the
 * program is missing or does not respond.
 */
export async function callNode<R extends NodeRequest>(
  host: Host,
  request: R,
  { onStep, onRecord, signal }: CallOptions = {},
): Promise<NodeResponses[R["operation"]]> {
  let last: NodeLine | null = null;
  const { code, stderr } = await host.run(withProgram(host, request.layout, 'exec "$@" node'), {
    input: writeJson(request),
    env: buildHostEnv(host),
    signal,
    onLine: (text) => {
      const line = readJson(text) as NodeLine;
      if ("step" in line) onStep?.(line.step);
      else if ("record" in line) onRecord?.(line.record);
      else last = line;
    },
  });
  const end = last as NodeLine | null;
  if (end !== null && "error" in end) throw fromErrorData(end.error);
  if (end !== null && "answer" in end) return end.answer as NodeResponses[R["operation"]];
  throw noResponseError(host, code, stderr);
}

/** Returns the environment that makes storm-lab on the host use `home` for all its files. */
export function buildHostEnv({ home }: Pick<Host, "home">): Readonly<Record<string, string>> {
  return { STORM_LAB_HOME: home, XDG_CACHE_HOME: `${home}/cache` };
}

export function getProgramPath({ home }: Pick<Host, "home">): string {
  return `${home}/bin/storm-lab`;
}

/** Returns true if any version of storm-lab is installed on the host. */
export async function hasProgram(host: Host, layout: Pick<ClusterLayout, "folder">): Promise<boolean> {
  return (await host.run(withProgram(host, layout, '[ -x "$1" ]'))).code === 0;
}

/**
 * Wraps a script so that its arguments are the storm-lab command. If the executable was deleted, the copy that a
 * running daemon uses is taken, so that `down` still works. Source: proc(5), `/proc/pid/exe`.
 */
function withProgram(host: Host, { folder }: Pick<ClusterLayout, "folder">, script: string): string[] {
  const { program, startScript, loader, loaderOptions } = executableFormat;
  const find = `folder=$2
set -- "$1"
[ -x "$1" ] || for file in "$folder"/run/*.pid; do
  exe=/proc/$(cat "$file" 2>/dev/null)/exe
  path=$(readlink "$exe")
  case $path in
    "$1".d/*/${loader}*) set -- "$path" ${loaderOptions} "\${path%/lib/*}/${program}" "\${path%/lib/*}/${startScript}"; break ;;
    "$1".d/*) set -- "$exe" "\${path%/*}/${startScript}"; break ;;
  esac
done`;
  return ["sh", "-c", `${find}\n${script}`, "sh", getProgramPath(host), folder];
}

/** Returns the storm-lab command for scripts on the host. It uses the same home folder for every user. */
export function buildProgramArgs(host: Pick<Host, "home">): string[] {
  return [
    "env",
    ...Object.entries(buildHostEnv(host)).map(([name, value]) => `${name}=${value}`),
    getProgramPath(host),
  ];
}

export function noResponseError(host: Host, code: number | null, stderr: string): StormLabError {
  const output = stderr.trim().split("\n").slice(0, linesShown).join(" · ");
  return hostProgramError({
    what: {
      en: `storm-lab on ${host.name} (${host.address}) exited without a response (code ${code}): ${output || "it printed nothing"}`,
      zh: `${host.name}（${host.address}）上的 storm-lab 没有应答就结束了（退出码 ${code}）：${output || "没有任何输出"}`,
    },
    why: {
      en: "storm-lab is missing there, has another version, or cannot run on that machine",
      zh: "那里没有这个程序、版本不同，或者它不能在那台机器上运行",
    },
    hint: suggest({ en: "{0}   installs the right version there", zh: "{0}   会在那里安装正确的版本" }, "storm-lab up"),
  });
}

const linesShown = 3;
