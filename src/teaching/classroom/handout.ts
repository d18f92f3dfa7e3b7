/** A lab that a class hands out. Its digest proves that the download is what the student agreed to. */
import { createHash } from "node:crypto";
import * as z from "zod";
import { defineError, exitCodes, suggestCommand } from "../../platform/base/index.ts";
import { count, digest, labId, text } from "./fields.ts";

export interface ServedLab {
  readonly id: string;
  readonly title: string;
  readonly zip: Uint8Array;
}

/** Zips are transferred in pieces of this size, which a slow network delivers within a request's timeout. */
export const pieceBytes = 42 * 1024;
const mbMax = 16;

/** What a student sees before agreeing. `size` and `digest` are those of the zip. */
export const labOffer = z.object({ id: labId, title: text(100), size: count.max(mbMax * 2 ** 20), digest });
export type LabOffer = z.infer<typeof labOffer>;

/** Throws SL-CLASS-LAB if the lab is too large. */
export function createOffer({ id, title, zip }: ServedLab): LabOffer {
  if (zip.length <= mbMax * 2 ** 20) return { id, title, size: zip.length, digest: hashZip(zip) };
  throw classLabError({
    what: { en: `the lab is larger than ${mbMax} MB`, zh: `实验超过了 ${mbMax} MB` },
    why: { en: "a class can hand out only small labs", zh: "课堂只能分发较小的实验" },
    hint: { en: "reduce the size of its starter code or inputs", zh: "请减小起始代码或输入文件" },
    exitCode: exitCodes.refused,
  });
}

/**
 * Returns the start of the digest, which teacher and student compare on their screens.
 * 80 bits are enough to prevent a forgery.
 */
export function formatFingerprint({ digest }: LabOffer): string {
  return digest.slice(0, 20).replaceAll(/.{4}(?!$)/g, "$&-");
}

/** Returns `zip`. Throws SL-CLASS-LAB if it is not the offered one. */
export function verifyOffer(offer: LabOffer, zip: Uint8Array): Uint8Array {
  if (hashZip(zip) === offer.digest) return zip;
  throw classLabError({
    what: { en: "the lab that was received is not the one that you accepted", zh: "收到的实验不是你同意接收的那个" },
    why: {
      en: "your teacher or someone else changed it in the meantime",
      zh: "在此期间，老师或其他人修改了该实验",
    },
    hint: suggestCommand("storm-lab class fetch"),
    exitCode: exitCodes.refused,
  });
}

function hashZip(zip: Uint8Array): string {
  return createHash("sha256").update(zip).digest("hex");
}

export const classLabError = defineError({
  code: "SL-CLASS-LAB",
  meaning: {
    en: "The class is not handing out a lab, the lab is too large, or it was changed in transit.",
    zh: "课堂未分发实验、实验过大，或实验在传输过程中被修改。",
  },
  hint: {
    en: "The teacher must run `storm-lab class serve --lab DIR`, after which the student can run `storm-lab class fetch` again.",
    zh: "请老师运行 `storm-lab class serve --lab DIR`，然后学生重新运行 `storm-lab class fetch`。",
  },
});
