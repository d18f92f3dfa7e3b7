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
    why: { en: "a class hands out only small labs", zh: "课堂只能分发较小的实验" },
    hint: { en: "make its starter or its inputs smaller", zh: "请缩小它的 starter 或 inputs" },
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
    what: { en: "the lab that arrived is not the one that you agreed to", zh: "收到的实验不是你同意接收的那个" },
    why: {
      en: "your teacher has changed it meanwhile, or somebody else has",
      zh: "老师在此期间改了它，或者有别人改了它",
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
    en: "The class hands out no lab, the lab is too large, or it was changed in transit.",
    zh: "课堂没有分发实验、实验太大，或实验在传输中变了。",
  },
  hint: {
    en: "The teacher runs `storm-lab class serve --lab DIR`. Then the student runs `storm-lab class fetch` again.",
    zh: "老师运行 storm-lab class serve --lab DIR，然后学生再运行一次 storm-lab class fetch。",
  },
});
