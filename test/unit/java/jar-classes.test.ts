import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { describe, it } from "node:test";
import { listJarClasses } from "../../../src/java/index.ts";
import { SimulatedWorld } from "../../../src/runtime/simulated/index.ts";
import { zipFiles } from "../../../src/storm/user-code/index.ts";

const createClassFile = (version: number, rest = Buffer.alloc(0)) =>
  Buffer.concat([Buffer.from("cafebabe000000", "hex"), Buffer.of(44 + version), rest]);
const files = new Map([
  ["a/B.class", createClassFile(8)],
  // This class is so large that no read buffer contains both it and the next one.
  ["a/B$C.class", createClassFile(21, randomBytes(4_200_000))],
  ["a/notes.txt", createClassFile(25)],
  ["D.class", createClassFile(17)],
  ["Broken.class", Buffer.from("x")],
  ["module-info.class", createClassFile(25)],
  ["META-INF/versions/25/D.class", createClassFile(25)],
]);
const classes = { "a.B": 8, "a.B$C": 21, D: 17, Broken: 0 };

async function readClasses(bytes: Uint8Array): Promise<object> {
  const world = new SimulatedWorld({ seed: 1 });
  const { fs } = world.start({ host: "a" }).runtime;
  const read = fs.writeFile("/app.jar", bytes).then(() => listJarClasses(fs, "/app.jar"));
  return Object.fromEntries(await world.finish(read, { what: "the list" }));
}

describe("the classes of a jar", () => {
  it("are listed with their versions, also with a script before the archive or a comment after it", async () => {
    const jar = Buffer.from(await zipFiles(files));
    assert.deepEqual(await readClasses(jar), classes);
    const program = Buffer.from("#!/bin/sh\nexec java -jar $0\n");
    assert.deepEqual(await readClasses(Buffer.concat([program, jar])), classes);
    const comment = Buffer.from("built by hand");
    jar.writeUInt16LE(comment.length, jar.length - 2);
    assert.deepEqual(await readClasses(Buffer.concat([jar, comment])), classes);
    assert.deepEqual(await readClasses(await zipFiles(new Map())), {});
  });

  it("cannot be read from bytes that are not a complete jar: SL-JAR is thrown", async () => {
    const jar = await zipFiles(files);
    for (const bytes of [Buffer.from(""), Buffer.from("text"), jar.subarray(0, -30), jar.subarray(-22)])
      await assert.rejects(readClasses(bytes), { code: "SL-JAR" });
  });
});
