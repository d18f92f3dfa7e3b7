/**
 * A join code encodes the teacher's address and port in characters that are easy to read aloud and to type, such as
 * `00H-8YY`. This code is pure.
 *
 * In bits: which network (2), whether a port follows (1), the host part of the address, the port, a checksum (10). On a
 * typical home or school network with the default port, the code has six characters.
 */
import { defineError, exitCodes } from "../../platform/base/index.ts";

export interface ClassAddress {
  readonly host: string;
  readonly port: number;
}

export const usualPort = 7800;

/** Crockford's base 32: no I, L, O and U. */
const alphabet = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const bitsPerChar = 5;
const groupLength = 4;
const portBits = 16;

/**
 * Private networks (RFC 1918), whose first bits need not be part of the code.
 * The last entry stands for any other network.
 */
const networks: readonly { readonly prefix: string }[] = [
  { prefix: toBits(192, 8) + toBits(168, 8) },
  { prefix: toBits(10, 8) },
  { prefix: toBits(172, 8) + toBits(1, 4) },
  { prefix: "" },
];

/** The CRC polynomial x¹⁰+x⁹+x⁵+x⁴+x+1. It detects any single wrong character, and any swap of adjacent characters. */
const checkPolynomial = 0b11000110011;
const checkBits = 10;

/** Encodes an address as a join code. Returns null if the address is not IPv4. */
export function toJoinCode({ host, port }: ClassAddress): string | null {
  const parts = host.split(".").map(Number);
  if (parts.length !== 4 || parts.some((part) => !(part >= 0 && part <= 255))) return null;
  const address = parts.map((part) => toBits(part, 8)).join("");
  const network = networks.findIndex(({ prefix }) => address.startsWith(prefix));
  const isUsual = port === usualPort;
  const payload =
    toBits(network, 2) +
    (isUsual ? "0" : "1") +
    address.slice(networks[network]?.prefix.length) +
    (isUsual ? "" : toBits(port, portBits));
  const allBits = payload + checkSum(payload);
  const padded = allBits.padEnd(Math.ceil(allBits.length / bitsPerChar) * bitsPerChar, "0");
  const code = padded.replace(/.{5}/g, (five) => alphabet[Number.parseInt(five, 2)] ?? "");
  return formatGroups(code);
}

/** Parses a join code, an address such as `192.168.1.20:7800`, or a host name. Throws SL-CLASS-JOIN-CODE. */
export function parseClassAddress(typed: string): ClassAddress {
  const [, host, port] = /^([\w.-]+\.[\w.-]+|localhost)(?::(\d{1,5}))?$/.exec(typed.trim()) ?? [];
  if (host !== undefined) return { host, port: port === undefined ? usualPort : Number(port) };
  const meeting = decodeJoinCode(typed);
  if (meeting === null) throw invalidJoinCodeError(typed);
  return meeting;
}

function decodeJoinCode(typed: string): ClassAddress | null {
  const code = typed.toUpperCase().replaceAll(/[\s-]/g, "").replaceAll("O", "0").replaceAll(/[IL]/g, "1");
  if (!/^[0-9A-HJKMNP-TV-Z]{6,13}$/.test(code)) return null;
  const allBits = [...code].map((letter) => toBits(alphabet.indexOf(letter), bitsPerChar)).join("");
  const prefix = networks[Number.parseInt(allBits.slice(0, 2), 2)]?.prefix ?? "";
  const addressEnd = 3 + 32 - prefix.length;
  const payloadEnd = addressEnd + (allBits[2] === "1" ? portBits : 0);
  const hasRightLength = Math.ceil((payloadEnd + checkBits) / bitsPerChar) * bitsPerChar === allBits.length;
  const payload = allBits.slice(0, payloadEnd);
  const rest = checkSum(payload).padEnd(allBits.length - payloadEnd, "0");
  if (!hasRightLength || allBits.slice(payloadEnd) !== rest) return null;
  const address = prefix + allBits.slice(3, addressEnd);
  return {
    host: (address.match(/.{8}/g) ?? []).map((eight) => Number.parseInt(eight, 2)).join("."),
    port: allBits[2] === "1" ? Number.parseInt(allBits.slice(addressEnd, payloadEnd), 2) : usualPort,
  };
}

/** Returns the CRC of the bits. Its initial value is 1, so that leading zeros affect the result. */
function checkSum(payload: string): string {
  let rest = 1;
  for (const bit of payload + toBits(0, checkBits)) {
    rest = (rest << 1) | Number(bit);
    if (rest >> checkBits) rest ^= checkPolynomial;
  }
  return toBits(rest, checkBits);
}

/** Splits a code into groups of three or four characters. */
function formatGroups(code: string): string {
  const count = Math.ceil(code.length / groupLength);
  const size = Math.ceil(code.length / count);
  return (code.match(new RegExp(`.{1,${size}}`, "g")) ?? []).join("-");
}

function toBits(value: number, width: number): string {
  return value.toString(2).padStart(width, "0");
}

const invalidJoinCodeError = defineError({
  code: "SL-CLASS-JOIN-CODE",
  meaning: {
    en: "The join code is invalid: a character is wrong, missing or out of order.",
    zh: "课堂口令无效：有字符输错、遗漏或顺序颠倒。",
  },
  hint: {
    en: "check the code on the teacher's screen; a join code has 6 to 13 letters and digits, such as 00H-8YY",
    zh: "请核对老师屏幕上的口令；口令由 6 到 13 个字母和数字组成，例如 00H-8YY",
  },
  exitCode: exitCodes.usage,
  describe: (typed: string) => ({
    what: { en: `"${typed}" is not a valid join code`, zh: `“${typed}”不是有效的课堂口令` },
    why: {
      en: "a character is wrong, missing or out of order",
      zh: "有字符输错、遗漏或顺序颠倒",
    },
  }),
});
