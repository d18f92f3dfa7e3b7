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

function openTextDecoder(encoding: string) {
  try {
    return new TextDecoder(encoding, { fatal: true });
  } catch {
    throw unknownEncodingError(encoding);
  }
}

export const unknownEncodingError = defineError({
  code: "SL-ENCODING-NAME",
  meaning: { en: "A spout does not support the encoding that it was given.", zh: "spout 不支持指定的编码。" },
  hint: {
    en: 'Write an encoding such as "utf-8" or "gbk", or "bytes".',
    zh: '请写 "utf-8"、"gbk" 这样的编码，或者 "bytes"。',
  },
  exitCode: exitCodes.usage,
  describe: (encoding: string) => ({
    what: { en: `the spout cannot read the encoding "${encoding}"`, zh: `spout 无法读取编码“${encoding}”` },
    why: {
      en: "it supports the encodings of TextDecoder, except UTF-16 for files",
      zh: "它支持 TextDecoder 的各种编码，但文件不能是 UTF-16",
    },
  }),
});
