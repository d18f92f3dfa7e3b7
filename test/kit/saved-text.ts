/** Writes a text as users' editors and shells save it. */

let gbkBytes: Map<string, number[]> | undefined;

/** Node only decodes GBK, so this inverts its table. */
export function encodeGbk(text: string): Buffer {
  if (gbkBytes === undefined) {
    const decoder = new TextDecoder("gbk");
    gbkBytes = new Map();
    for (let lead = 0x81; lead < 0xff; lead++)
      for (let trail = 0x40; trail < 0xff; trail++)
        gbkBytes.set(decoder.decode(Uint8Array.of(lead, trail)), [lead, trail]);
  }
  return Buffer.from([...text].flatMap((character) => gbkBytes?.get(character) ?? character.charCodeAt(0)));
}

/** Returns the bytes of `text`, whose lines end with LF, by the name of each form. The first is the clean file. */
export function savedForms(text: string): Map<string, Buffer> {
  const windows = text.replaceAll("\n", "\r\n");
  return new Map([
    ["UTF-8", Buffer.from(text)],
    ["CR LF", Buffer.from(windows)],
    ["byte order mark", Buffer.from(`\ufeff${windows}`)],
    ["GBK", encodeGbk(windows)],
    ["UTF-16", Buffer.from(`\ufeff${windows}`, "utf16le")],
    ["UTF-16 BE", Buffer.from(`\ufeff${text}`, "utf16le").swap16()],
  ]);
}
