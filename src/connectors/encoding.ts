/** Decodes the bytes of a record or line for a spout, and detects invalid bytes. */
import { defineError, exitCodes, type Payload, toBytes } from "../platform/base/index.ts";

/** Decodes a payload. Returns undefined if the bytes are not valid in the encoding. */
export type Decoder = (payload: Payload) => Payload | undefined;

export const defaultEncoding = "utf-8";

/** `encoding`: `bytes`, or a name that `TextDecoder` supports. Throws SL-ENCODING-NAME. */
export function createDecoder(encoding: string): Decoder {
  if (encoding === "bytes") return toBytes;
  const decoder = openTextDecoder(encoding);
  if (decoder.encoding === defaultEncoding) return (payload) => (typeof payload === "string" ? payload : undefined);
  return (payload) => {
    try {
      return decoder.decode(toBytes(payload));
    } catch {
      return undefined;
    }
  };
}

/** Returns the standard spelling of an encoding's name, such as `utf-8` for `UTF8`. Throws SL-ENCODING-NAME. */
export function resolveEncoding(encoding: string): string {
  return encoding === "bytes" ? encoding : openTextDecoder(encoding).encoding;
}

function openTextDecoder(encoding: string) {
  try {
    return new TextDecoder(encoding, { fatal: true });
  } catch {
    throw unknownEncodingError(encoding);
  }
}

const unknownEncodingError = defineError({
  code: "SL-ENCODING-NAME",
  meaning: { en: "A spout does not support the specified encoding.", zh: "spout 不支持指定的编码。" },
  hint: {
    en: 'Use an encoding such as "utf-8" or "gbk", or use "bytes".',
    zh: '请使用 "utf-8"、"gbk" 等编码，或使用 "bytes"。',
  },
  exitCode: exitCodes.usage,
  describe: (encoding: string) => ({
    what: { en: `the spout does not support encoding "${encoding}"`, zh: `spout 不支持编码“${encoding}”` },
    why: {
      en: "the spout supports all TextDecoder encodings",
      zh: "spout 支持 TextDecoder 的所有编码",
    },
  }),
});
