import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { defaultSpec } from "../../../provision/cluster/cluster-spec.ts";
import { copiesLocalPrograms, getNodeArch } from "../../../provision/cluster/image-system.ts";
import { parseLddOutput } from "../../../provision/hosts/containers/copied-image.ts";
import { collectJavaFiles } from "../../../provision/hosts/containers/java-files.ts";
import { dirname } from "../../../src/platform/base/paths.ts";
import {
  encodeTarEntry,
  readTar,
  type TarEntry,
  tarEnd,
  toTarContent,
  writeTar,
} from "../../../src/platform/base/tar.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { readFrom } from "../../../src/software/index.ts";
import { assertEvery } from "../../kit/index.ts";

const block = 512;

describe("an archive for a container engine", () => {
  it("holds its entries in ustar format, each on a block of its own", async () => {
    const bytes = await packTar([
      { path: "etc", mode: 0o755, content: { kind: "folder" } },
      { path: "etc/name", mode: 0o644, content: toTarContent("node1\n") },
      { path: "bin", mode: 0o777, content: { kind: "link", to: "usr/bin" } },
    ]);
    assert.equal(bytes.length, 6 * block);
    const [folder, file, content, link] = [0, 1, 2, 3].map((index) =>
      bytes.subarray(index * block, (index + 1) * block),
    );
    assert.deepEqual(parseHeader(folder), { name: "etc/", mode: 0o755, size: 0, type: "5", to: "" });
    assert.deepEqual(parseHeader(file), { name: "etc/name", mode: 0o644, size: 6, type: "0", to: "" });
    assert.deepEqual(parseHeader(link), { name: "bin", mode: 0o777, size: 0, type: "2", to: "usr/bin" });
    assert.equal(content?.toString("latin1").replace(/\0+$/, ""), "node1\n");
    assertEvery(bytes.subarray(4 * block), (byte) => byte === 0);
  });

  it("computes header checksums as tar does, with the checksum field as spaces", async () => {
    const header = (await packTar([{ path: "a", mode: 0o644, content: toTarContent("") }])).subarray(0, block);
    const checksum = Number.parseInt(readText(header, 148, 8), 8);
    const others = [...header].filter((_, index) => index < 148 || index >= 156);
    assert.equal(
      checksum,
      others.reduce((sum, byte) => sum + byte, 8 * 32),
    );
  });

  it("splits a long name at a slash", async () => {
    const folder = `${"a".repeat(60)}/${"b".repeat(60)}`;
    const header = (await packTar([{ path: `${folder}/c`, mode: 0o644, content: toTarContent("") }])).subarray(
      0,
      block,
    );
    assert.equal(`${readText(header, 345, 155)}/${readText(header, 0, 100)}`, `${folder}/c`);
  });

  it("measures a name in bytes, not in characters", () => {
    const file = { path: `a/${"文".repeat(40)}/c`, isExecutable: false, bytes: Buffer.from("x") };
    assert.equal(readTar(Buffer.concat([encodeTarEntry(file), tarEnd]))?.[0]?.path, file.path);
  });
});

it("the image is x64, except on non-x64 Linux, where it is built from the local machine's programs", () => {
  const spec = { ...defaultSpec, target: "containers" } as const;
  const choose = (system: string) => [getNodeArch(spec, system), copiesLocalPrograms(spec, system)];
  for (const system of ["linux-x64", "win32-x64", "darwin-arm64"]) assert.deepEqual(choose(system), ["x64", false]);
  assert.deepEqual(choose("linux-arm64"), [undefined, true]);
  assert.equal(getNodeArch({ ...spec, containers: { image: "mine" } }, "darwin-arm64"), undefined);
});

describe("parsing ldd's output", () => {
  it("lists each library of all programs once, and the missing ones", () => {
    const output = [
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
    assert.deepEqual(parseLddOutput(output), {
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
      return (await concat(readFrom(runtime, "/file", start, end))).toString();
    };
    assert.equal(await world.finish(read(3, 10), { what: "the file is read" }), "3456789");
    await assert.rejects(world.finish(read(0, 11), { what: "the file is read" }), { code: "EIO" });
  });
});

function packTar(entries: readonly TarEntry[]): Promise<Buffer> {
  return concat(writeTar(entries));
}

async function concat(bytes: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const parts: Uint8Array[] = [];
  for await (const part of bytes) parts.push(part);
  return Buffer.concat(parts);
}

function parseHeader(header: Buffer | undefined): Record<string, string | number> {
  if (header === undefined) return {};
  assert.equal(readText(header, 257, 5), "ustar");
  const toOctal = (at: number, length: number) => Number.parseInt(readText(header, at, length), 8);
  return {
    name: readText(header, 0, 100),
    mode: toOctal(100, 8),
    size: toOctal(124, 12),
    type: readText(header, 156, 1),
    to: readText(header, 157, 100),
  };
}

function readText(header: Buffer, at: number, length: number): string {
  return header.toString("latin1", at, at + length).replace(/\0.*$/s, "");
}

it("a container gets Java's launcher, conf and libraries, without compilers and graphics", async () => {
  const world = new SimulatedWorld({ seed: 1, logLevel: "error" });
  const { runtime } = world.start({ host: "a" });
  const needed = ["bin/java", "conf/net.properties", "lib/modules", "lib/server/libjvm.so"].map(
    (path) => `/jdk/${path}`,
  );
  const select = async () => {
    for (const path of [...needed, "/jdk/bin/javac", "/jdk/lib/libawt.so", "/jdk/lib/src.zip"]) {
      await runtime.fs.makeDirectory(dirname(path));
      await runtime.fs.writeFile(path, Buffer.from("x"));
    }
    return collectJavaFiles(runtime, "/jdk");
  };
  assert.deepEqual(await world.finish(select(), { what: "the files are selected" }), {
    paths: needed,
    libraries: ["/jdk/bin/java", "/jdk/lib/server/libjvm.so"],
  });
});
