/**
 * Captures, line by line, the output of user code in this process, so that it does not corrupt a live table or JSON
 * output. storm-lab's own writes bypass the capture.
 */
import { createLineSplitter } from "../runtime/index.ts";

export type PrintHandler = (stream: "stdout" | "stderr", line: string) => void;

type Write = NodeJS.WriteStream["write"];

/** Captures lines until the returned function is called, which also flushes any unterminated last line. */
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
