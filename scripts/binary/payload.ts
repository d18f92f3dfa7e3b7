/** Packs the files that an executable carries, and builds the script that unpacks them. */
import { hash } from "node:crypto";
import { promisify } from "node:util";
import { brotliCompress, constants, crc32 } from "node:zlib";
import { build } from "esbuild";
import packageFile from "../../package.json" with { type: "json" };
import { must } from "../../src/platform/base/index.ts";
import { getPackageFolder } from "../../src/runtime/index.ts";
import type { PartName, PayloadPart } from "../../src/runtime/real/payload.ts";
import { commonOptions } from "../program/build.ts";
import { lazyBuiltins } from "../program/lazy-builtins.ts";
import type { Files } from "./package-files.ts";

export interface Packed {
  readonly bytes: Buffer;
  /** Their offsets count from the start of `bytes`. */
  readonly parts: readonly PayloadPart[];
}

/** A large window exploits the redundancy between files. Higher qualities are much slower. */
const params = { [constants.BROTLI_PARAM_QUALITY]: 6, [constants.BROTLI_PARAM_LGWIN]: 24 };

export async function packParts(contents: Partial<Record<PartName, Files>>): Promise<Packed> {
  let bytes = Buffer.alloc(0);
  const parts: PayloadPart[] = [];
  for (const [name, each] of Object.entries(contents) as [PartName, Files][]) {
    const joined = Buffer.concat(each.map(([, content]) => content));
    const isCompressed = name !== "nodes";
    const range = isCompressed ? await promisify(brotliCompress)(joined, { params }) : joined;
    const files = each.map(([path, { length }]) => [path, length] as const);
    parts.push({ name, offset: bytes.length, length: range.length, checksum: crc32(range), isCompressed, files });
    bytes = Buffer.concat([bytes, range]);
  }
  return { bytes, parts };
}

export function shiftParts(parts: readonly PayloadPart[], bytes: number): PayloadPart[] {
  return parts.map((part) => ({ ...part, offset: part.offset + bytes }));
}

/** Builds start.ts for an executable that has these parts. */
export async function buildStartScript(parts: readonly PayloadPart[]): Promise<Uint8Array> {
  const json = JSON.stringify(parts);
  const built = { version: packageFile.version, digest: hash("sha256", json).slice(0, 16), parts: json };
  const { outputFiles } = await build({
    ...commonOptions,
    absWorkingDir: getPackageFolder(),
    entryPoints: ["scripts/binary/start.ts"],
    format: "cjs",
    // Only unused code of `platform/base` reads `import.meta`.
    logOverride: { "empty-import-meta": "silent" },
    minifyWhitespace: true,
    plugins: [lazyBuiltins],
    define: { built: JSON.stringify(built) },
  });
  return must(outputFiles[0], "the start script").contents;
}
