/** Bytes that Apache ZooKeeper 3.8.4 has sent, captured on loopback. The first line of each file describes it. */
import { readFileSync } from "node:fs";

const folder = new URL("fixtures/", import.meta.url);

function readLines(name: string): string[] {
  return readFileSync(new URL(name, folder), "latin1").split("\n");
}

/** Returns the files of one `version-2` folder by name. The padding of the logs is removed. */
export function readApacheFiles(): Map<string, Buffer> {
  const files = new Map<string, string>();
  let name = "";
  for (const line of readLines("apache-data.hex")) {
    if (/^(log|snapshot)\./.test(line)) name = line;
    else if (/^[0-9a-f]+$/.test(line)) files.set(name, (files.get(name) ?? "") + line);
  }
  return new Map([...files].map(([file, hex]) => [file, Buffer.from(hex, "hex")]));
}

/** Returns the same files of a server that compresses its snapshots. */
export function readCompressedApacheFiles(method: "gz" | "snappy"): Map<string, Buffer> {
  const files = new Map<string, string>();
  let name: string | null = null;
  for (const line of readLines("apache-compressed.hex")) {
    const [, by, file = ""] = /^(gz|snappy) (\S+)$/.exec(line) ?? [];
    if (by !== undefined) name = by === method ? file : null;
    else if (name !== null && /^[0-9a-f]+$/.test(line)) files.set(name, (files.get(name) ?? "") + line);
  }
  return new Map([...files].map(([file, hex]) => [file, Buffer.from(hex, "hex")]));
}

/** Returns the requests and their answers, as whole frames. */
export function readApacheExchange(): { readonly request: Buffer; readonly reply: string }[] {
  const exchange: { request: Buffer; reply: string }[] = [];
  for (const line of readLines("apache-exchange.hex")) {
    if (line.startsWith("> ")) exchange.push({ request: Buffer.from(line.slice(2), "hex"), reply: "" });
    else if (line.startsWith("< ")) exchange.at(-1)!.reply = line.slice(2);
  }
  return exchange;
}
