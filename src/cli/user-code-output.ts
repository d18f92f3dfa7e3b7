/**
 * Catches, line by line, what other people's code prints in this process. storm-lab itself writes to the terminal past
 * this catch. So printed lines do not mix with a table on the screen, nor with JSON for other programs.
 */
import { createLineSplitter } from "../runtime/index.ts";

export type PrintHandler = (stream: "stdout" | "stderr", line: string) => void;

type Write = NodeJS.WriteStream["write"];

/** Catches lines until the returned function is called. Then the last lines come, even if they have no line end. */
export function captureOutput(process: NodeJS.Process, onLine: PrintHandler): () => void {
  const releases = (["stdout", "stderr"] as const).map((name) =>
    captureStream(process[name], (line) => onLine(name, line)),
  );
  return () => {
    for (const release of releases) release();
  };
}

function captureStream(stream: NodeJS.WriteStream, onLine: (line: string) => void): () => void {
  const cutter = createLineSplitter(onLine);
  const { write } = stream;
  const onWrite = (chunk: Uint8Array | string, second?: unknown, third?: unknown): boolean => {
    const encoding = typeof second === "string" ? (second as BufferEncoding) : "utf8";
    cutter.write(typeof chunk === "string" && encoding !== "utf8" ? Buffer.from(chunk, encoding) : chunk);
    const done = typeof second === "function" ? second : third;
    if (typeof done === "function") process.nextTick(done);
    return true;
  };
  stream.write = onWrite as Write;
  return () => {
    stream.write = write;
    cutter.end();
  };
}
