/** Decodes a stream of a user's text, such as standard input, in one encoding. */
import { isAscii } from "node:buffer";
import { detectEncoding, hasChineseUtf8Line, textEncodingError } from "./decode-text.ts";
import { splitLines } from "./lines.ts";

/**
 * Yields complete lines as they arrive, and at the end the rest, which may be empty. The first lines that aren't ASCII
 * decide the encoding. `name` names the stream in the error. Throws SL-TEXT-ENCODING.
 */
export async function* decodeLines(chunks: AsyncIterable<Uint8Array>, name: string): AsyncGenerator<string[]> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  let undecoded = Buffer.alloc(0);
  let rest = "";
  let line = 1;
  const decode = (bytes: Buffer, stream: boolean): string[] => {
    if (!isAscii(bytes) || bytes.includes(0)) decoder ??= new TextDecoder(detectEncoding(bytes), { fatal: true });
    try {
      if (decoder?.encoding === "gb18030" && hasChineseUtf8Line(bytes)) throw new TypeError("mixed encodings");
      return splitLines(rest + (decoder?.decode(bytes, { stream }) ?? bytes.toString()));
    } catch {
      throw textEncodingError(name, bytes, decoder?.encoding ?? "utf-8", line);
    }
  };
  for await (const chunk of chunks) {
    const bytes = Buffer.concat([undecoded, chunk]);
    // In UTF-16, a zero byte may complete the line feed.
    const end = decoder?.encoding.startsWith("utf-16") ? bytes.length : bytes.lastIndexOf("\n") + 1;
    const cut = bytes[end] === 0 ? end + 1 : end;
    undecoded = bytes.subarray(cut);
    const lines = decode(bytes.subarray(0, cut), true);
    rest = lines.pop() ?? "";
    line += lines.length;
    yield lines;
  }
  yield decode(undecoded, false);
}
