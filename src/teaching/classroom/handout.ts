/**
 * A lab that a class hands out. It travels in pieces, and its digest shows that they are what the
 * student has agreed to.
 */
import { createHash } from "node:crypto";
import { defineError, exitCodes, isRecord, suggestCommand } from "../../platform/base/index.ts";
import { parseCount, shortenText } from "./shared-event.ts";

export interface ServedLab {
  readonly title: string;
  readonly zip: Uint8Array;
}

/** What a student sees before agreeing. */
export interface LabOffer {
  readonly title: string;
  readonly size: number;
  /** The SHA-256 of the zip, in hexadecimal. */
  readonly digest: string;
}

/** In Base64 it still fits into a message. */
export const pieceBytes = 42 * 1024;
const mbMax = 16;
const titleLength = 100;

/** Throws SL-CLASS-LAB if the lab is too large. */
export function createOffer({ title, zip }: ServedLab): LabOffer {
  if (zip.length <= mbMax * 2 ** 20)
    return { title: shortenText(title, titleLength), size: zip.length, digest: hashZip(zip) };
  throw classLabError({
    what: { en: `the lab has more than ${mbMax} MB`, zh: `实验超过了 ${mbMax} MB` },
    why: { en: "a class hands out only small labs", zh: "课堂只能分发较小的实验" },
    hint: { en: "make its starter or its inputs smaller", zh: "请缩小它的 starter 或 inputs" },
    exitCode: exitCodes.refused,
  });
}

/** Returns null when the value is no offer. */
export function parseOffer(value: unknown): LabOffer | null {
  if (!isRecord(value)) return null;
  const { title, digest } = value;
  const size = parseCount(value.size);
  const isValid = typeof title === "string" && typeof digest === "string" && /^[0-9a-f]{64}$/.test(digest);
  return isValid && size !== null && size <= mbMax * 2 ** 20
    ? { title: shortenText(title, titleLength), size, digest }
    : null;
}

/**
 * Returns the start of the digest, which teacher and student compare on their screens.
 * Nobody finds a second zip for 80 bits.
 */
export function formatFingerprint({ digest }: LabOffer): string {
  return digest.slice(0, 20).replaceAll(/.{4}(?!$)/g, "$&-");
}

/** `fetchPiece` returns the bytes from an offset on. Throws SL-CLASS-LAB if they are not those of the offer. */
export async function downloadOffer(
  offer: LabOffer,
  fetchPiece: (offset: number) => Promise<Uint8Array>,
): Promise<Uint8Array> {
  const pieces: Uint8Array[] = [];
  for (let offset = 0; offset < offer.size; offset += pieceBytes) pieces.push(await fetchPiece(offset));
  const zip = Buffer.concat(pieces);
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
    en: "The class hands out no lab, the lab is too large, or it has changed on its way.",
    zh: "课堂没有分发实验、实验太大，或实验在传输中变了。",
  },
  hint: {
    en: "The teacher runs `storm-lab class serve --lab DIR`. Then the student runs `storm-lab class fetch` again.",
    zh: "老师运行 storm-lab class serve --lab DIR，然后学生再运行一次 storm-lab class fetch。",
  },
});
