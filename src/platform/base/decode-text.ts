/** Reads a text whose encoding nobody has stated. */

/** Programs of a Chinese Windows save GBK, which GB 18030 contains. Notepad also saves UTF-16. */
export function decodeText(bytes: Uint8Array): string {
  const encodings = bytes[0] === 0xff && bytes[1] === 0xfe ? ["utf-16le"] : ["utf-8", "gb18030"];
  for (const encoding of encodings) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // The next encoding may fit.
    }
  }
  return Buffer.from(bytes).toString("latin1");
}
