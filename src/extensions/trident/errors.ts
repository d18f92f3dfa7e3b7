/** The errors that several files of this folder throw. */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export const tridentFieldError = defineError({
  code: "SL-TRIDENT-FIELD",
  meaning: {
    en: "A Trident field is there twice, streams have different numbers of fields, or an operation has no list of input fields.",
    zh: "Trident stream 的字段对不上：某个字段出现两次，几个 stream 的字段数不同，或者某个操作缺少输入字段的列表。",
  },
  hint: {
    en: "Project the streams first, choose other names, or give the list.",
    zh: "先用 project 选取字段，换别的名字，或者给出这个列表。",
  },
  exitCode: exitCodes.usage,
});
