/** The codes with which students claim their numbers in a class that requires them. This code is pure. */
import { formatCsv } from "../../platform/base/index.ts";
import type { ClassInfo } from "./class-store.ts";
import { hashSecret, toNumberKey, toSpokenCode } from "./identity.ts";

/** The code stays the same for the life of the class, so a roster update doesn't invalidate the ones handed out. */
export function computeClaimCode({ secret }: ClassInfo, number: string): string {
  return toSpokenCode(hashSecret(`claim ${secret} ${toNumberKey(number)}`));
}

/** Returns a table for the teacher, with a byte order mark so that Excel shows Chinese names. */
export function formatClaimCodes(info: ClassInfo): string {
  const rows = (info.roster ?? []).map(({ number, name }) => [number, name, computeClaimCode(info, number)]);
  return `\uFEFF${formatCsv([["number", "name", "code"], ...rows])}`;
}
