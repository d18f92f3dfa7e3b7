/** Student numbers, PINs and session keys. */
import { createHash, scryptSync } from "node:crypto";
import { compareText } from "../../platform/base/index.ts";
import type { Runtime } from "../../runtime/index.ts";

export interface StudentName {
  /** The student number. */
  readonly number: string;
  readonly name: string;
}

const numberLengthMax = 40;
export const pinLengthMin = 6;
/** A session on a shared computer expires after half a day of lessons, even if nobody ends it. */
export const sharedSessionMs = 4 * 3_600_000;

/** Returns true for a valid student number. The number must be usable in file names on every system. */
export function isStudentNumber(text: string): boolean {
  return text.length <= numberLengthMax && /^[a-z\d]([\w.@-]*[a-z\d])?$/i.test(text);
}

/** Normalizes a student number for comparison. Leading zeros are ignored, because spreadsheets drop them. */
export function toNumberKey(number: string): string {
  return number.toUpperCase().replace(/^0+(?=.)/, "");
}

export function compareNumbers(a: StudentName, b: StudentName): number {
  return compareText(toNumberKey(a.number).padStart(numberLengthMax), toNumberKey(b.number).padStart(numberLengthMax));
}

export function findByNumber<T extends { readonly number: string }>(list: readonly T[], number: string): T | undefined {
  const key = toNumberKey(number);
  return list.find((each) => toNumberKey(each.number) === key);
}

/**
 * Returns what a student's computer sends instead of the PIN. The slow hash runs there, so that a flood of attempts
 * costs the server little. The server stores only `hashSecret` of the result.
 */
export function derivePinProof(classId: string, number: string, pin: string): string {
  return scryptSync(pin.normalize("NFKC"), `${classId} ${toNumberKey(number)}`, 32).toString("hex");
}

/** Such a code is too long to guess, so wrong ones need no lock, which a classmate could trigger. */
const codeDigits = 12;

/** Turns random hexadecimal digits into a code such as `0412-7733-9058`. */
export function toSpokenCode(hex: string): string {
  const digits = BigInt(`0x${hex}`).toString().padStart(codeDigits, "0").slice(-codeDigits);
  return digits.replaceAll(/.{4}(?!$)/g, "$&-");
}

/** Hashes a code as a student may type it: with any separators, or with full-width digits. */
export function hashCode(typed: string): string {
  return hashSecret(typed.normalize("NFKC").replaceAll(/\D/g, ""));
}

export function hashSecret(secret: string): string {
  return createHash("sha256").update(secret).digest("hex");
}

/** Returns random bytes in hexadecimal. The default length is that of class ids and student ids. */
export function generateId({ random }: Runtime, bytes = 8): string {
  return Buffer.from(random.bytes(bytes)).toString("hex");
}
