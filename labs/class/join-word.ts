/**
 * The word by which students find their teacher's machine: its address and port in letters that can be read aloud and typed, such as
 * `00H-8YY`. Pure.
 *
 * In bits: which network (2), whether a port follows (1), the part of the address that the network leaves open, the port, a check sum
 * (10). A home or school network and the usual port make six letters.
 */
import { exitCodes, StormLabError } from "../../src/base/index.ts";

export interface Meeting {
  readonly host: string;
  readonly port: number;
}

export const usualPort = 7800;

/** Crockford's base 32: no I, L, O and U. */
const letters = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const letterBits = 5;
const groupLetters = 4;
const portBits = 16;

/** Private networks (RFC 1918), whose first bits need not be part of the word. The last entry stands for any other network. */
const networks: readonly { readonly prefix: string }[] = [
  { prefix: bits(192, 8) + bits(168, 8) },
  { prefix: bits(10, 8) },
  { prefix: bits(172, 8) + bits(1, 4) },
  { prefix: "" },
];

/** The polynomial x¹⁰+x⁹+x⁵+x⁴+x+1 finds every wrong letter, and every two neighbouring letters that were swapped. */
const checkPolynomial = 0b11000110011;
const checkBits = 10;

/** Returns null when the address is not IPv4. */
export function joinWord({ host, port }: Meeting): string | null {
  const parts = host.split(".").map(Number);
  if (parts.length !== 4 || parts.some((part) => !(part >= 0 && part <= 255))) return null;
  const address = parts.map((part) => bits(part, 8)).join("");
  const network = networks.findIndex(({ prefix }) => address.startsWith(prefix));
  const isUsual = port === usualPort;
  const said =
    bits(network, 2) +
    (isUsual ? "0" : "1") +
    address.slice(networks[network]?.prefix.length) +
    (isUsual ? "" : bits(port, portBits));
  const whole = said + checkSum(said);
  const padded = whole.padEnd(Math.ceil(whole.length / letterBits) * letterBits, "0");
  const word = padded.replace(/.{5}/g, (five) => letters[Number.parseInt(five, 2)] ?? "");
  return grouped(word);
}

/** Also accepts a plain address, `192.168.1.20:7800` or a name. Throws SL-CLASS-WORD. */
export function meetingOf(typed: string): Meeting {
  const [, host, port] = /^([\w.-]+\.[\w.-]+|localhost)(?::(\d{1,5}))?$/.exec(typed.trim()) ?? [];
  if (host !== undefined) return { host, port: port === undefined ? usualPort : Number(port) };
  const meeting = decoded(typed);
  if (meeting === null) throw notAWord(typed);
  return meeting;
}

function decoded(typed: string): Meeting | null {
  const word = typed.toUpperCase().replaceAll(/[\s-]/g, "").replaceAll("O", "0").replaceAll(/[IL]/g, "1");
  if (!/^[0-9A-HJKMNP-TV-Z]{6,13}$/.test(word)) return null;
  const whole = [...word].map((letter) => bits(letters.indexOf(letter), letterBits)).join("");
  const prefix = networks[Number.parseInt(whole.slice(0, 2), 2)]?.prefix ?? "";
  const addressEnd = 3 + 32 - prefix.length;
  const saidEnd = addressEnd + (whole[2] === "1" ? portBits : 0);
  const isWhole = Math.ceil((saidEnd + checkBits) / letterBits) * letterBits === whole.length;
  const said = whole.slice(0, saidEnd);
  const rest = checkSum(said).padEnd(whole.length - saidEnd, "0");
  if (!isWhole || whole.slice(saidEnd) !== rest) return null;
  const address = prefix + whole.slice(3, addressEnd);
  return {
    host: (address.match(/.{8}/g) ?? []).map((eight) => Number.parseInt(eight, 2)).join("."),
    port: whole[2] === "1" ? Number.parseInt(whole.slice(addressEnd, saidEnd), 2) : usualPort,
  };
}

/** Returns the remainder of a division without carries (CRC). The division begins with a one, so that leading zeros count. */
function checkSum(said: string): string {
  let rest = 1;
  for (const bit of said + bits(0, checkBits)) {
    rest = (rest << 1) | Number(bit);
    if (rest >> checkBits) rest ^= checkPolynomial;
  }
  return bits(rest, checkBits);
}

/** Writes groups of three or four letters. */
function grouped(word: string): string {
  const count = Math.ceil(word.length / groupLetters);
  const size = Math.ceil(word.length / count);
  return (word.match(new RegExp(`.{1,${size}}`, "g")) ?? []).join("-");
}

function bits(value: number, width: number): string {
  return value.toString(2).padStart(width, "0");
}

function notAWord(typed: string): StormLabError {
  return new StormLabError({
    code: "SL-CLASS-WORD",
    what: { en: `"${typed}" is not the word of a class`, zh: `“${typed}”不是课堂口令` },
    why: {
      en: "a letter is wrong, missing or in the wrong place",
      zh: "有字母写错、漏掉或换了位置",
    },
    hint: {
      en: "look at the teacher's screen again; the word has 6 to 13 letters and digits, such as 00H-8YY",
      zh: "再看一遍老师的屏幕；口令由 6 到 13 个字母和数字组成，例如 00H-8YY",
    },
    exitCode: exitCodes.usage,
  });
}
