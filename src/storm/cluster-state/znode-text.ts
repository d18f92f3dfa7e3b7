/** Formats a znode's data and stat, either like ZooKeeper's shell or as JSON. */
import { decompress, detectCompression } from "../../platform/wire/thrift/index.ts";
import type { Stat } from "../../platform/wire/zookeeper/index.ts";
import { type DisplayValue, decodeStormValue } from "./storm-value.ts";

/** The maximum decompressed size, which guards against gzip bombs. */
const unpackedBytesMax = 64 * 1024 * 1024;

export interface DataJson {
  readonly data: DisplayValue | null;
  readonly encoding: string;
}

/**
 * `encoding` in the result is utf8, base64, thrift (an object) or none (no data), prefixed with gzip+ or zstd+ if the
 * data was compressed.
 */
export function toDataJson(path: string, data: Buffer | null, raw: boolean): DataJson {
  if (data === null) return { data: null, encoding: "none" };
  const plain = raw ? data : inflate(data);
  const packed = plain === data ? "" : `${detectCompression(data)}+`;
  const text = decodeUtf8(plain);
  if (text !== null) return { data: text, encoding: `${packed}utf8` };
  const value = raw ? null : decodeStormValue(path, plain);
  if (value !== null) return { data: value, encoding: `${packed}thrift` };
  return { data: plain.toString("base64"), encoding: `${packed}base64` };
}

/**
 * Formats data as text with a trailing newline, as a decoded Storm struct, or as a hex dump. Returns an empty string if
 * there is no data.
 */
export function formatData(path: string, data: Buffer | null, raw: boolean): string {
  if (data === null || data.length === 0) return "";
  const plain = raw ? data : inflate(data);
  const text = decodeUtf8(plain);
  if (text !== null) return text.endsWith("\n") ? text : `${text}\n`;
  const value = raw ? null : decodeStormValue(path, plain);
  return value === null ? formatHexDump(plain) : `${JSON.stringify(value, null, 2)}\n`;
}

/** Returns the lines of zkCli's `stat`. */
export function formatStat(stat: Stat): string {
  const lines = [
    `cZxid = ${toHex(stat.czxid)}`,
    `ctime = ${new Date(stat.ctimeMs).toISOString()}`,
    `mZxid = ${toHex(stat.mzxid)}`,
    `mtime = ${new Date(stat.mtimeMs).toISOString()}`,
    `pZxid = ${toHex(stat.pzxid)}`,
    `cversion = ${stat.cversion}`,
    `dataVersion = ${stat.version}`,
    `aclVersion = ${stat.aversion}`,
    `ephemeralOwner = ${toHex(stat.ephemeralOwner)}`,
    `dataLength = ${stat.dataLength}`,
    `numChildren = ${stat.numChildren}`,
  ];
  return `${lines.join("\n")}\n`;
}

/** Zxids and the owner are hexadecimal strings, times are ISO 8601. */
export function toStatJson(stat: Stat): Readonly<Record<string, string | number>> {
  return {
    czxid: toHex(stat.czxid),
    mzxid: toHex(stat.mzxid),
    pzxid: toHex(stat.pzxid),
    ctime: new Date(stat.ctimeMs).toISOString(),
    mtime: new Date(stat.mtimeMs).toISOString(),
    version: stat.version,
    cversion: stat.cversion,
    aversion: stat.aversion,
    ephemeralOwner: toHex(stat.ephemeralOwner),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  };
}

function toHex(value: number | bigint): string {
  return `0x${(typeof value === "bigint" ? BigInt.asUintN(64, value) : value).toString(16)}`;
}

/** Decompresses a znode value that Storm has compressed. */
function inflate(data: Buffer): Buffer {
  try {
    return detectCompression(data) === null ? data : decompress("a znode", data, unpackedBytesMax);
  } catch {
    return data;
  }
}

/** Returns null if the bytes are not text. */
function decodeUtf8(data: Buffer): string | null {
  const text = data.toString("utf8");
  // biome-ignore lint/suspicious/noControlCharactersInRegex: they are what tells bytes from text
  return /[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffd]/.test(text) ? null : text;
}

const listingBytesPerLine = 16;

export function formatHexDump(data: Buffer): string {
  let listing = "";
  for (let at = 0; at < data.length; at += listingBytesPerLine) {
    const line = data.subarray(at, at + listingBytesPerLine);
    const pairs = [...line].map((byte) => byte.toString(16).padStart(2, "0")).join(" ");
    const text = line.toString("latin1").replaceAll(/[^ -~]/g, ".");
    listing += `${at.toString(16).padStart(8, "0")}  ${pairs.padEnd(3 * listingBytesPerLine - 1)}  ${text}\n`;
  }
  return listing;
}
