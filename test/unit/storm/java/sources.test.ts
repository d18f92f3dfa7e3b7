/** Checks which files a build from Java sources takes, which class runs, and when a pom needs Maven. */
import assert from "node:assert/strict";
import { mkdir, readFile, utimes, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { dirname, relative } from "../../../../src/platform/base/paths.ts";
import { realFileSystem as fs } from "../../../../src/runtime/index.ts";
import { findStaleJar, isJavaSource, listJavaSources } from "../../../../src/storm/java/sources/index.ts";
import { chooseMainClass } from "../../../../src/storm/java/sources/main-class.ts";
import { parsePom } from "../../../../src/storm/java/sources/pom.ts";
import { readProject } from "../../../../src/storm/java/sources/project.ts";
import { parseSourceFile } from "../../../../src/storm/java/sources/source-file.ts";
import { createTemporaryDirectory, repositoryRoot } from "../../../kit/index.ts";

const main = "public static void main(String[] args) {}";

async function createFolder(files: Readonly<Record<string, string>>) {
  const directory = await createTemporaryDirectory();
  for (const [path, text] of Object.entries(files)) {
    await mkdir(dirname(directory.join(path)), { recursive: true });
    await writeFile(directory.join(path), text);
  }
  return directory;
}

async function listFor(path: string, files: Readonly<Record<string, string>>): Promise<string[]> {
  await using directory = await createFolder(files);
  return (await listJavaSources(fs, directory.join(path))).map((file) => relative(directory.path, file)).sort();
}

describe("a Java source file", () => {
  it("has the main classes of its code, not those of its comments and strings", () => {
    const text = `// package wrong;\npackage a.b;\n/* class Old { ${main} } */ class Helper { String s = "} class X {"; char c = '}'; }
      public class Top { Object o = Top.class; static class Inner { ${main} } ${main} }`;
    const { packageName, name, types, mainClasses } = parseSourceFile("/pasted.java", Buffer.from(text));
    assert.deepEqual(
      [packageName, name, types, mainClasses],
      ["a.b", "Top", ["Helper", "Top"], ["a.b.Top", "a.b.Top$Inner"]],
    );
  });

  it("is read as GBK if it is not UTF-8, and loses a web page's blanks outside of strings", () => {
    const gbk = Buffer.concat([
      Buffer.from('class A { String s = "'),
      Buffer.from("b5a5b4ca", "hex"),
      Buffer.from('"; }'),
    ]);
    assert.equal(parseSourceFile("/A.java", gbk).text, 'class A { String s = "单词"; }');
    assert.equal(parseSourceFile("/A.java", Buffer.from('\ufeff\u00a0\u3000f("\u00a0");')).text, '  f("\u00a0");');
  });

  it("brings the sources that it needs, and no other program of its folder", async () => {
    const files = {
      "A.java": "class A { B b; Own own; /* Broken */ } class Own {}",
      "B.java": "class B { C c; }",
      "Several.java": "class C {}",
      "Broken.java": "class Broken { class Own {} } class Own {",
    };
    assert.deepEqual(await listFor("A.java", files), ["A.java", "B.java", "Several.java"]);
  });

  it("finds other packages in matching folders, below its own folder, and beside it", async () => {
    const files = {
      "x/A.java":
        "package com.app; import com.app.bolts.*; import com.util.U; import flat.F; class A { B b; U u; F f; }",
      "x/bolts/B.java": "package com.app.bolts; class B {}",
      "x/bolts/Unused.java": "package com.app.bolts; class Unused {}",
      "util/U.java": "package com.util; class U {}",
      "x/F.java": "package flat; class F {}",
    };
    assert.deepEqual(await listFor("x/A.java", files), ["util/U.java", "x/A.java", "x/F.java", "x/bolts/B.java"]);
  });

  it("stands for its Maven project, without tests and what was built", async () => {
    const inputs = ["pom.xml", "src/main/java/A.java", "src/main/java/build/B.java", "src/main/resources/text.txt"];
    const files = Object.fromEntries(
      [...inputs, "src/test/java/T.java", "target/G.java"].map((path) => [path, "<project/>"]),
    );
    for (const path of [".", "src/main/java/A.java"]) assert.deepEqual(await listFor(path, files), inputs);
  });
});

describe("a folder", () => {
  it("is no Java program because of its node_modules", async () => {
    await using directory = await createFolder({ "ts/node_modules/a/A.java": "", "java/deep/A.java": "" });
    assert.deepEqual(
      [await isJavaSource(fs, directory.join("ts")), await isJavaSource(fs, directory.join("java"))],
      [false, true],
    );
  });

  it("has the same sources under any name, and may have a package `target`", async () => {
    const files = { "java/A.java": "", "java/target/G.java": "", "java/src/main/java/a/target/B.java": "" };
    assert.deepEqual(await listFor("java", files), ["java/A.java", "java/src/main/java/a/target/B.java"]);
  });

  it("depends on the poms and resources of its modules", async () => {
    const inputs = ["app/pom.xml", "app/src/main/java/A.java", "app/src/main/resources/text.txt", "pom.xml"];
    const pom = "<project><modules><module>app</module></modules></project>";
    const files = Object.fromEntries([...inputs, "app/target/G.java"].map((path) => [path, pom]));
    assert.deepEqual(await listFor(".", files), inputs);
  });

  it("runs the class of a file that is named without its package, if the file has several", async () => {
    await using directory = await createFolder({ "A.java": `package p; class A { ${main} } class B { ${main} }` });
    const path = directory.join("A.java");
    const { mainClass, args } = chooseMainClass("local", path, ["B", "x"], await readProject(fs, path));
    assert.deepEqual([mainClass, args], ["p.B", ["x"]]);
  });

  it("runs the class that is named, and lists the commands if there are several", async () => {
    await using directory = await createFolder({
      "A.java": `package p; class A { ${main} }`,
      "B.java": `package p; class B { ${main} }`,
    });
    const project = await readProject(fs, directory.path);
    const choose = (path: string, ...argv: string[]) => {
      const { mainClass, args } = chooseMainClass("local", path, argv, project);
      return [mainClass, ...args];
    };
    assert.deepEqual(choose(".", "B", "x"), ["p.B", "x"]);
    assert.deepEqual(choose(directory.join("A.java"), "A"), ["p.A", "A"]);
    assert.throws(() => choose(".", "x"), { code: "SL-JAR-CLASS", hint: /local \. p\.A x.*local \. p\.B x/s });
  });

  it("has a stale jar only while a source is newer", async () => {
    await using directory = await createFolder({
      "pom.xml": "<project/>",
      "src/main/java/A.java": "",
      "target/a.jar": "",
    });
    const setTime = (path: string, seconds: number) => utimes(directory.join(path), seconds, seconds);
    await Promise.all([setTime("pom.xml", 1), setTime("src/main/java/A.java", 2), setTime("target/a.jar", 3)]);
    assert.equal(await findStaleJar(fs, directory.join("target/a.jar")), null);
    await setTime("src/main/java/A.java", 4);
    assert.equal(
      (await findStaleJar(fs, directory.join("target/a.jar")))?.source,
      directory.join("src/main/java/A.java"),
    );
  });
});

describe("a pom", () => {
  const formatDependency = (name: string, version: string) =>
    `<dependency><groupId>${name.replace(":", "</groupId><artifactId>")}</artifactId><version>${version}</version></dependency>`;
  const storm = formatDependency("org.apache.storm:storm-core", "1.1.1");

  it("needs no Maven with Storm alone, as the tutorial's and that of `new java` have it", async () => {
    const tutorial = parsePom(`<project><!-- <parent/> --><dependencies>${storm}</dependencies></project>`);
    const own = parsePom(await readFile(`${repositoryRoot}/labs/projects/java/pom.xml`, "utf8"));
    assert.deepEqual([tutorial.needsMaven, tutorial.dependencies, tutorial.stormVersion], [false, [], "1.1.1"]);
    assert.deepEqual([own.needsMaven, own.dependencies, own.stormVersion, own.release], [false, [], "2.8.3", 17]);
  });

  it("names its other libraries with the versions of its properties", () => {
    const jedis = formatDependency("redis.clients:jedis", `\${jedis}`);
    const pom = parsePom(
      `<project><properties><jedis>2.9.0</jedis></properties><dependencies>${storm}${jedis}</dependencies></project>`,
    );
    assert.deepEqual(
      [pom.needsMaven, pom.dependencies.map(({ artifact, version }) => `${artifact} ${version}`)],
      [false, ["jedis 2.9.0"]],
    );
  });

  it("needs Maven where javac alone would build something else", () => {
    for (const part of [
      "<parent><version>1</version></parent>",
      "<build><plugins><plugin><artifactId>avro-maven-plugin</artifactId></plugin></plugins></build>",
      "<build><sourceDirectory>src/jvm</sourceDirectory></build>",
      `<dependencies>${formatDependency("a:b", `\${unknown}`)}</dependencies>`,
      "<dependencies>",
    ])
      assert.equal(parsePom(`<project>${part}</project>`).needsMaven, true, part);
  });
});
