/** Writes a text as users' editors and shells save it. */

const bytesByEncoding = new Map<string, Map<string, number[]>>();

export function encodeGbk(text: string): Buffer {
  return encodeDoubleBytes(text, "gbk");
}

/** Node only decodes these encodings, so this inverts their tables. */
export function encodeDoubleBytes(text: string, encoding: "gbk" | "big5" | "euc-kr"): Buffer {
  const table = bytesByEncoding.get(encoding) ?? new Map<string, number[]>();
  if (table.size === 0) {
    const decoder = new TextDecoder(encoding);
    for (let lead = 0x81; lead < 0xff; lead++)
      for (let trail = 0x40; trail < 0xff; trail++)
        table.set(decoder.decode(Uint8Array.of(lead, trail)), [lead, trail]);
    bytesByEncoding.set(encoding, table);
  }
  return Buffer.from([...text].flatMap((character) => table.get(character) ?? character.charCodeAt(0)));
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
