/** Describes a call of a spout or bolt that keeps tuples from being executed, in any language. This code is pure. */
import { defineError, exitCodes, pluralize } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Conf } from "./config.ts";

export interface Stall {
  /** The component's method, such as `execute`. */
  readonly method: string;
  readonly seconds: number;
  /** The tuples that wait for the call: a bolt's inputs, and emitted tuples that are not sent yet. */
  readonly tuples: number;
  /** The innermost stack frame outside Java and Storm. Absent for a promise, which has no stack. */
  readonly frame?: string | undefined;
}

/** A shorter call may only be slow because the machine is busy. */
const stallSecsMin = 20;
/** A worker repeats its report this often, so that the diagnosis can tell when the stall is over. */
export const stallRepeatSecs = 5;

/** Returns the time after which a call counts as stuck: the message timeout, but at least 20 s. */
export function getStallSecs(conf: Conf): number {
  return Math.max(stallSecsMin, Number(conf["topology.message.timeout.secs"] ?? 0));
}

/** Reads the English text of `describeStall`, or the stack trace of Stall.java. Returns null for any other error. */
export function parseStall(error: string): Stall | null {
  const [, method, seconds, tuples] = /^(\w+) has not returned for (\d+) s and is blocking (\d+) /.exec(error) ?? [];
  if (method === undefined) return null;
  const frame = [...error.matchAll(/^\tat (?:\S*\/)?(\S+\(.*\))/gm)]
    .map(([, each = ""]) => each)
    .find((each) => !/^(java|javax|jdk|sun|stormlab|org\.apache\.storm)\./.test(each));
  return { method, seconds: Number(seconds), tuples: Number(tuples), frame };
}

/** Returns the clause that says where the call is, or an empty text. */
export function describeStallPlace({ frame }: Stall): Text {
  return frame === undefined ? { en: "", zh: "" } : { en: `; it is currently at ${frame}`, zh: `；当前停在 ${frame}` };
}

export function describeStall(stall: Stall): Text {
  const { method, seconds, tuples } = stall;
  const place = describeStallPlace(stall);
  return {
    en: `${method} has not returned for ${seconds} s and is blocking ${pluralize(tuples, "tuple")}${place.en}`,
    zh: `${method} 已有 ${seconds} 秒没有返回，${tuples} 个 tuple 因此得不到处理${place.zh}`,
  };
}

/** Returns why the call holds up tuples, and what to change. */
export function adviseStall({ method }: Pick<Stall, "method">): { readonly why: Text; readonly hint: Text } {
  if (method === "execute" || method === "prepare")
    return {
      why: {
        en: "the bolt cannot process further tuples until the call returns",
        zh: "该调用返回之前，bolt 无法处理后续 tuple",
      },
      hint: {
        en: `check ${method} for an infinite loop or a wait without a timeout`,
        zh: `请检查 ${method} 中是否有死循环或未设置超时的等待`,
      },
    };
  return {
    why: {
      en: "once a bolt's queue has filled up, Storm 2 does not send the spout's remaining tuples until the call returns",
      zh: "bolt 的队列满过之后，Storm 2 要等这次调用返回，才会发送 spout 后面的 tuple",
    },
    hint: {
      en: `remove the loop from ${method}: Storm calls nextTuple repeatedly, so emit a few tuples per call and return`,
      zh: `去掉 ${method} 里的循环：Storm 会反复调用 nextTuple，每次发出少量 tuple 就返回即可`,
    },
  };
}

export const stuckTuplesError = defineError({
  code: "SL-TUPLES-STUCK",
  meaning: {
    en: "Tuples were emitted but are not being executed, usually because a spout or bolt method has not returned.",
    zh: "tuple 已经发出，却没有得到处理，通常是因为 spout 或 bolt 的某次调用一直不返回。",
  },
  hint: {
    en: "Make nextTuple and execute return quickly. In a topology with a cycle, limit topology.max.spout.pending.",
    zh: "让 nextTuple 和 execute 尽快返回。如果 topology 里有环，请限制 topology.max.spout.pending。",
  },
  exitCode: exitCodes.refused,
});
