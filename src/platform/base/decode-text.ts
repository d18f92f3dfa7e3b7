/** Decodes text of unknown encoding. */

/** The minimum ratio of valid to invalid characters for UTF-8. GBK text decoded as UTF-8 is mostly invalid. */
const validPerBrokenMin = 4;

/** Decodes UTF-8, UTF-16 (from Notepad) or GB 18030, a superset of the GBK that Chinese Windows programs write. */
export function decodeText(bytes: Uint8Array): string {
  const utf8 = new TextDecoder().decode(bytes);
  if (isMostlyValid(utf8)) return utf8;
  const encodings = bytes[0] === 0xff && bytes[1] === 0xfe ? ["utf-16le"] : ["utf-8", "gb18030"];
  for (const encoding of encodings) {
    try {
      return new TextDecoder(encoding, { fatal: true }).decode(bytes);
    } catch {
      // Try the next encoding.
    }
  }
  return Buffer.from(bytes).toString("latin1");
}

/** Tolerates a few invalid characters, as in a truncated UTF-8 log, which would otherwise be misread as GB 18030. */
function isMostlyValid(utf8: string): boolean {
  if (!utf8.includes("\uFFFD")) return true;
  const others = utf8.replaceAll(/\p{ASCII}+/gu, "");
  const valid = others.replaceAll("\uFFFD", "").length;
  return valid >= validPerBrokenMin * (others.length - valid);
}
