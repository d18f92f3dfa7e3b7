/** Tests where storm-lab's own Java classes come from, with a simulated compiler. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { findSupportSources, loadSupportClasses } from "../../../../src/java/toolchain.ts";
import { dirname } from "../../../../src/platform/base/paths.ts";
import { zipFiles } from "../../../../src/storm/user-code/index.ts";
import { posixOnly } from "../../../kit/index.ts";
import { copyingJavac, createMachine, failingJava, type Java, launcherSource } from "./machine.ts";

async function setUp(javac = copyingJavac) {
  const commands: string[] = [];
  const { world, runtime } = await createMachine(failingJava, 17, (own, args) => {
    commands.push(args.join(" "));
    return javac(own, args);
  });
  const { fs } = runtime;
  const finish = <T>(promise: Promise<T>) => world.finish(promise, { what: "the classes" });
  const toolchain = { runtime, labHome: "/lab", java: "/jdk/bin/java", stormHome: "/storm" };
  const load = async () =>
    String((await loadSupportClasses(toolchain, "launcher")).get("stormlab/launcher/Launcher.class"));
  const write = (path: string, content: string | Uint8Array = "") =>
    finish(fs.makeDirectory(dirname(path)).then(() => fs.writeFile(path, Buffer.from(content))));
  return { fs, commands, finish, load, write };
}

const noCompiler: Java = async ({ log }) => {
  log.info("Error: Could not find or load main class com.sun.tools.javac.Main");
  return 1;
};

describe("the support classes", { skip: posixOnly("the paths of the simulated machine") }, () => {
  it("are compiled once, and again for another source or another Storm", async () => {
    const { commands, finish, load, write } = await setUp();
    assert.deepEqual([await finish(load()), await finish(load()), commands.length], ["first", "first", 1]);
    await write(launcherSource, "second");
    assert.deepEqual([await finish(load()), commands.length], ["second", 2]);
    await write("/storm/lib/storm-server-2.6.4.jar");
    assert.deepEqual([await finish(load()), commands.length], ["second", 3]);
  });

  it("leave one jar if two commands compile them at once", async () => {
    const { fs, finish, load } = await setUp();
    assert.deepEqual(await finish(Promise.all([load(), load()])), ["first", "first"]);
    assert.match((await finish(fs.list("/lab/apache/support"))).join(), /^launcher-\w+-\w+\.jar$/);
  });

  it("are compiled again if the cached jar is damaged", async () => {
    const { fs, finish, load, write } = await setUp();
    await finish(load());
    await write(`/lab/apache/support/${await finish(fs.list("/lab/apache/support"))}`);
    assert.equal(await finish(load()), "first");
  });

  it("need no compiler if the release has the jar of the same sources", async () => {
    const { fs, finish, load, write } = await setUp(noCompiler);
    const { releasedJar } = await finish(findSupportSources(fs, "launcher"));
    await write(releasedJar, await zipFiles(new Map([["stormlab/launcher/Launcher.class", Buffer.from("released")]])));
    assert.equal(await finish(load()), "released");
    await write(launcherSource, "second");
    await assert.rejects(finish(load()), { code: "SL-APACHE-JAVA" });
  });

  it("are compiled by JDK 8 without --release, which it does not know", async () => {
    const { commands, finish, load, write } = await setUp();
    for (const name of ["tools.jar", "ct.sym"]) await write(`/jdk/lib/${name}`);
    await finish(load());
    assert.match(commands.join(), /-cp \/jdk\/lib\/tools\.jar \S+ -source 8 -target 8 /);
  });
});
