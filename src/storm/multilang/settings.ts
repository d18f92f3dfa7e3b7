/** Reads a topology's settings for components that are processes. */

import { type Codec, jsonCodec, loadMsgpackCodec } from "../../platform/wire/multilang/index.ts";
import type { Conf } from "../topology/index.ts";
import { unknownSerializerError } from "./errors.ts";

export interface ShellSettings {
  readonly codec: Codec;
  /** A process that sends nothing for this long is considered hung. */
  readonly timeoutMs: number;
  /** Startup may take longer than a response, because the interpreter has to load its libraries. */
  readonly startTimeoutMs: number;
  /** The maximum number of tuples queued for a process whose pipe is full. */
  readonly maxPending: number;
  /** A process that exceeds this limit is killed, to protect the machine. */
  readonly memoryBytesMax: number;
}

/** Throws SL-MULTILANG-SERIALIZER. The defaults are those of Storm 2.8. */
export async function loadShellSettings(conf: Conf): Promise<ShellSettings> {
  const seconds = conf["topology.subprocess.timeout.secs"] ?? conf["supervisor.worker.timeout.secs"] ?? 30;
  const startSeconds = conf["supervisor.worker.start.timeout.secs"] ?? 120;
  return {
    codec: await loadCodec(conf["topology.multilang.serializer"] as string),
    timeoutMs: Number(seconds) * 1000,
    startTimeoutMs: Number(startSeconds) * 1000,
    maxPending: conf["topology.shellbolt.max.pending"] as number,
    memoryBytesMax: (conf["storm-lab.subprocess.memory.max.mb"] as number) * 1024 * 1024,
  };
}

/** Compares only the last part of the class's name, because several packages have a class for MessagePack. */
async function loadCodec(className: string): Promise<Codec> {
  const name = className.split(".").at(-1);
  if (name === "JsonSerializer") return jsonCodec;
  if (name === "MessagePackSerializer") return loadMsgpackCodec();
  throw unknownSerializerError(className);
}
