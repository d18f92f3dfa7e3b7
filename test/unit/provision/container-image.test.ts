import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { librariesIn } from "../../../provision/hosts/containers/node-image.ts";
import { readFrom } from "../../../provision/machine/local-file.ts";
import { readTar, SimulatedWorld, type TarEntry, tarEnd, tarEntry, tarOf, textFile } from "../../../src/base/index.ts";
import { assertEvery } from "../../kit/index.ts";

const block = 512;

describe("an archive for a container engine", () => {
  it("holds its entries in the format ustar, each on a block of its own", async () => {
    const bytes = await packed([
      { path: "etc", mode: 0o755, content: { kind: "folder" } },
      { path: "etc/name", mode: 0o644, content: textFile("node1\n") },
      { path: "bin", mode: 0o777, content: { kind: "link", to: "usr/bin" } },
    ]);
    assert.equal(bytes.length, 6 * block);
    const [folder, file, content, link] = [0, 1, 2, 3].map((index) =>
      bytes.subarray(index * block, (index + 1) * block),
    );
    assert.deepEqual(fieldsOf(folder), { name: "etc/", mode: 0o755, size: 0, type: "5", to: "" });
    assert.deepEqual(fieldsOf(file), { name: "etc/name", mode: 0o644, size: 6, type: "0", to: "" });
    assert.deepEqual(fieldsOf(link), { name: "bin", mode: 0o777, size: 0, type: "2", to: "usr/bin" });
    assert.equal(content?.toString("latin1").replace(/\0+$/, ""), "node1\n");
    assertEvery(bytes.subarray(4 * block), (byte) => byte === 0);
  });

  it("computes header checksums as tar does, with the checksum field as spaces", async () => {
    const header = (await packed([{ path: "a", mode: 0o644, content: textFile("") }])).subarray(0, block);
    const told = Number.parseInt(text(header, 148, 8), 8);
    const others = [...header].filter((_, index) => index < 148 || index >= 156);
    assert.equal(
      told,
      others.reduce((sum, byte) => sum + byte, 8 * 32),
    );
  });

  it("splits a long name at a slash", async () => {
    const folder = `${"a".repeat(60)}/${"b".repeat(60)}`;
    const header = (await packed([{ path: `${folder}/c`, mode: 0o644, content: textFile("") }])).subarray(0, block);
    assert.equal(`${text(header, 345, 155)}/${text(header, 0, 100)}`, `${folder}/c`);
  });

  it("measures a name in bytes, not in characters", () => {
    const file = { path: `a/${"文".repeat(40)}/c`, isExecutable: false, bytes: Buffer.from("x") };
    assert.equal(readTar(Buffer.concat([tarEntry(file), tarEnd]))?.[0]?.path, file.path);
  });
});

describe("parsing ldd's output", () => {
  it("lists each library of all programs once, and the missing ones", () => {
    const said = [
      "/usr/bin/env:",
      "\tlinux-vdso.so.1 (0x00007ffd3a9f2000)",
      "\tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f2b8a200000)",
      "\t/lib64/ld-linux-x86-64.so.2 (0x00007f2b8a46f000)",
      "/opt/jdk/bin/java:",
      "\tlibjli.so => /opt/jdk/bin/../lib/libjli.so (0x00007f2b8a300000)",
      "/usr/bin/sh:",
      "\tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f1c11c00000)",
      "\tlibstdc++.so.6 => not found",
      "/usr/bin/script:",
      "\tnot a dynamic executable",
    ];
    assert.deepEqual(librariesIn(said), {
      paths: ["/lib/x86_64-linux-gnu/libc.so.6", "/lib64/ld-linux-x86-64.so.2", "/opt/jdk/lib/libjli.so"],
      missing: ["libstdc++.so.6"],
    });
  });
});

describe("reading a file in chunks", () => {
  it("fails with EIO when the file is shorter than expected", async () => {
    const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
    const { runtime } = world.start({ host: "a", name: "reader" });
    const read = async (start: number, end: number): Promise<string> => {
      await runtime.fs.writeFile("/file", Buffer.from("0123456789"));
      return (await joined(readFrom(runtime, "/file", start, end))).toString();
    };
    assert.equal(await world.finish(read(3, 10), { what: "the file is read" }), "3456789");
    await assert.rejects(world.finish(read(0, 11), { what: "the file is read" }), { code: "EIO" });
  });
});

function packed(entries: readonly TarEntry[]): Promise<Buffer> {
  return joined(tarOf(entries));
}

async function joined(bytes: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of bytes) parts.push(part);
  return Buffer.concat(parts);
}

function fieldsOf(header: Buffer | undefined): Record<string, string | number> {
  if (header === undefined) return {};
  assert.equal(text(header, 257, 5), "ustar");
  const octal = (at: number, length: number) => Number.parseInt(text(header, at, length), 8);
  return {
    name: text(header, 0, 100),
    mode: octal(100, 8),
    size: octal(124, 12),
    type: text(header, 156, 1),
    to: text(header, 157, 100),
  };
}

function text(header: Buffer, at: number, length: number): string {
  return header.toString("latin1", at, at + length).replace(/\0.*$/s, "");
}
