/** Checks which files a build from Java sources takes, and which class runs. */
import assert from "node:assert/strict";
import { mkdir, utimes, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { hasOutdatedCode } from "../../../src/java/build/generator-inputs.ts";
import { findStaleJar, isJavaSource, listJavaSources, predictLaunch } from "../../../src/java/build/index.ts";
import { findProgram, readProgramFiles } from "../../../src/java/build/program.ts";
import { findProject } from "../../../src/java/build/project.ts";
import { parseSourceFile } from "../../../src/java/build/source-file.ts";
import { SourceTree } from "../../../src/java/build/source-tree.ts";
import { dirname, relative } from "../../../src/platform/base/paths.ts";
import { realFileSystem as fs } from "../../../src/runtime/index.ts";
import { createTemporaryDirectory } from "../../kit/index.ts";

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

async function choose(path: string, ...argv: string[]): Promise<string[]> {
  const { mainClass, args } = await findProgram(new SourceTree(fs), { command: "local", path, argv });
  return [mainClass, ...args];
}

/** Returns the sources of the folder's only program, and the names of its resources in the jar. */
async function listNeeded(files: Readonly<Record<string, string>>, ...argv: string[]) {
  await using directory = await createFolder(files);
  const tree = new SourceTree(fs);
  const { source, given } = await findProgram(tree, { command: "local", path: directory.path, argv });
  const { sources, resources } = await readProgramFiles(tree, source, given);
  return {
    sources: sources.map(({ path }) => relative(directory.path, path)).sort(),
    resources: [...resources.keys()].sort(),
  };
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

  it("is read as GBK if it is not UTF-8, and has Unicode spaces normalised outside strings", () => {
    const gbk = Buffer.concat([
      Buffer.from('class A { String s = "'),
      Buffer.from("b5a5b4ca", "hex"),
      Buffer.from('"; }'),
    ]);
    assert.equal(parseSourceFile("/A.java", gbk).text, 'class A { String s = "单词"; }');
    assert.equal(parseSourceFile("/A.java", Buffer.from('\ufeff\u00a0\u3000f("\u00a0");')).text, '  f("\u00a0");');
  });

  it("pulls in the sources that it needs, but no other program in its folder", async () => {
    const files = {
      "A.java": "class A { B b; Own own; /* Broken */ } class Own {}",
      "B.java": "class B { C c; }",
      "Several.java": "class C {}",
      "Broken.java": "class Broken { class Own {} } class Own {",
    };
    assert.deepEqual(await listFor("A.java", files), ["A.java", "B.java", "Several.java"]);
  });

  it("finds imported packages in its own folder, in subfolders and in sibling folders", async () => {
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

  it("has its unused imports removed, and keeps its line numbers", () => {
    const { text } = parseSourceFile(
      "/A.java",
      Buffer.from("import a.Gone;\nimport a.B;\n/** Gone */ class A { B b; }"),
    );
    assert.equal(text, "              \nimport a.B;\n/** Gone */ class A { B b; }");
  });

  it("pulls in its project's pom and resources, without tests and build output", async () => {
    const inputs = ["pom.xml", "src/main/java/A.java", "src/main/resources/text.txt"];
    const others = ["src/main/java/build/B.java", "src/test/java/T.java", "target/G.java"];
    const files = Object.fromEntries([...inputs, ...others].map((path) => [path, "<project/>"]));
    assert.deepEqual(await listFor("src/main/java/A.java", files), inputs);
    assert.deepEqual(await listFor(".", files), [...inputs, others[0]].sort());
  });

  it("is recognized as code for Java 8 before its build, also by a class other than the main class", async () => {
    await using directory = await createFolder({
      "A.java": `class A { Old bolt; ${main} }`,
      "B.java": `class B { ${main} }`,
      "Old.java": "import backtype.storm.Config; class Old { Config conf; }",
    });
    const predict = (path: string) => predictLaunch(fs, { command: "local", path: directory.join(path), argv: [] });
    assert.deepEqual([(await predict("A.java"))?.isForJava8, (await predict("B.java"))?.isForJava8], [true, false]);
  });

  it("runs in its project's folder, or else in the user's", async () => {
    const code = `class A { ${main} }`;
    await using directory = await createFolder({ "app/src/main/java/A.java": code, "src/A.java": code });
    const find = async (path: string) =>
      (await predictLaunch(fs, { command: "local", path: directory.join(path), argv: [] }))?.workingFolder;
    assert.deepEqual([await find("app/src/main/java/A.java"), await find("src/A.java")], [directory.join("app"), null]);
  });
});

describe("a folder", () => {
  it("is not treated as a Java program because of files in node_modules", async () => {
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

  it("runs the class of a file that is named without its package, if the file has several", async () => {
    await using directory = await createFolder({ "A.java": `package p; class A { ${main} } class B { ${main} }` });
    assert.deepEqual(await choose(directory.join("A.java"), "B", "x"), ["p.B", "x"]);
  });

  it("runs the class that is named, and lists the commands if there are several", async () => {
    await using directory = await createFolder({
      "A.java": `package p; class A { ${main} }`,
      "B.java": `package p; class B { ${main} }`,
    });
    assert.deepEqual(await choose(directory.path, "B", "x"), ["p.B", "x"]);
    assert.deepEqual(await choose(directory.join("A.java"), "A"), ["p.A", "A"]);
    await assert.rejects(choose(directory.path, "x"), { code: "SL-JAR-CLASS", hint: / p\.A x.* p\.B x/s });
  });

  it("does not run another program in place of a named class that has no main yet", async () => {
    await using directory = await createFolder({
      "Views.java": `package p; class Views { Count bolt; ${main} }`,
      "Count.java": "package p; class Count {}",
      "Totals.java": "package p; class Totals {}",
    });
    for (const name of ["Totals", "p.Totals"])
      await assert.rejects(choose(directory.path, name), { message: "Totals.java has no main method", hint: /^add / });
    assert.deepEqual(await choose(directory.path, "Count"), ["p.Views", "Count"]);
  });

  it("runs its only topology, although a helper has a main too", async () => {
    const files = { "A.java": `class A { LocalCluster cluster; ${main} }`, "Try.java": `class Try { ${main} }` };
    await using directory = await createFolder(files);
    assert.deepEqual([await choose(directory.path), await choose(directory.path, "Try")], [["A"], ["Try"]]);
  });

  it("lists its pom's main class first, but still lists the other topologies", async () => {
    const code = (name: string) => `class ${name} { LocalCluster cluster; ${main} }`;
    const pom = "<project><build><mainClass>B</mainClass></build></project>";
    await using directory = await createFolder({ "pom.xml": pom, "A.java": code("A"), "B.java": code("B") });
    await assert.rejects(choose(directory.path), { hint: / B\n.* A$/ });
  });

  for (const [extension, write] of [
    ["java", (name: string) => `class ${name} { ${main} }`],
    ["yaml", (name: string) => `name: ${name}\nspouts: []`],
  ] as const)
    it(`prints the commands of many .${extension} programs above the error`, async () => {
      const names = ["A", "B", "C", "D"];
      await using directory = await createFolder(
        Object.fromEntries(names.map((name) => [`${name}.${extension}`, write(name)])),
      );
      let printed: readonly string[] = [];
      const found = findProgram(
        new SourceTree(fs),
        { command: "local", path: directory.path, argv: [] },
        (commands) => {
          printed = commands;
        },
      );
      await assert.rejects(found, { hint: "run one of the commands above" });
      assert.deepEqual(
        printed.map((command) => /(\w)(\.yaml)?\W?$/.exec(command)?.[1]),
        names,
      );
    });

  it("lists programs by file path if several subprojects have the same main class", async () => {
    const code = `package p; class A { ${main} }`;
    await using directory = await createFolder({ "one/src/p/A.java": code, "two/src/p/A.java": code });
    await assert.rejects(choose(directory.path, "A"), { hint: /one\/src\/p\/A\.java.*\n.*two\/src\/p\/A\.java/ });
  });

  it("compiles a subproject with its own classes, and with those that it imports from a sibling", async () => {
    const { sources } = await listNeeded({
      "one/pom.xml": "<project/>",
      "one/src/jvm/p/Bolt.java": "package p; class Bolt {}",
      "one/src/jvm/p/Old.java": "package p; class Old {",
      "two/pom.xml": "<project/>",
      "two/src/jvm/p/A.java": `package p; import shared.Dates; class A { Bolt b; Dates Old; ${main} }`,
      "two/src/jvm/p/Bolt.java": "package p; class Bolt {}",
      "two/src/jvm/p/Broken.java": "package p; class Broken {",
      "common/src/shared/Dates.java": "package shared; public class Dates {}",
    });
    assert.deepEqual(sources, ["common/src/shared/Dates.java", "two/src/jvm/p/A.java", "two/src/jvm/p/Bolt.java"]);
  });

  it("compiles the classes that a string or a resource names", async () => {
    const { sources } = await listNeeded({
      "src/main/java/p/A.java": `package p; class A { String name = "q.Named"; ${main} }`,
      "src/main/java/q/Named.java": "package q; class Named {}",
      "src/main/java/q/Set.java": "package q; class Set {}",
      "src/main/java/q/Unused.java": "package q; class Unused {}",
      "src/main/resources/app.properties": "handler=q.Set",
    });
    assert.deepEqual(sources, ["src/main/java/p/A.java", "src/main/java/q/Named.java", "src/main/java/q/Set.java"]);
  });

  it("compiles imported classes for every form of import, whatever characters their names contain", async () => {
    const needed = {
      "p/A.java": `package p; import r.Outer.Inner; import r.Open.*; import static Tools.util.f; import 工具.*;
        class A { Inner i; Spouts.Lines lines; 词 word; ${main} }`,
      "r/Outer.java": "package r; class Outer {}",
      "r/Open.java": "package r; class Open {}",
      "Tools/util.java": "package Tools; class util {}",
      "Spouts/Lines.java": "package Spouts; class Lines {}",
      "工具/词.java": "package 工具; class 词 {}",
    };
    const { sources } = await listNeeded({ ...needed, "r/Inner.java": "package r; class Inner {" });
    assert.deepEqual(sources, Object.keys(needed).sort());
  });

  it("compiles classes without a package from other folders, unless those are programs", async () => {
    const files = {
      "A.java": `class A { Bolt bolt; Config conf; Object o = Class.forName("Loaded"); ${main} }`,
      "Loaded.java": "class Loaded {}",
      "bolts/Bolt.java": "class Bolt {}",
      "other/B.java": `class B { ${main} }`,
      "other/Config.java": "class Config {}",
    };
    assert.deepEqual((await listNeeded(files, "A")).sources, ["A.java", "Loaded.java", "bolts/Bolt.java"]);
  });

  it("packs the resources that its pom names, but none from outside", async () => {
    const resources = `<resource><directory>\${basedir}/scripts</directory><targetPath>resources</targetPath></resource>
      <resource><directory>conf</directory><includes><include>**/*.yaml</include></includes></resource>
      <resource><directory>../other</directory></resource>`;
    const needed = await listNeeded({
      "app/pom.xml": `<project><build><resources>${resources}</resources></build></project>`,
      "app/src/A.java": `class A { ${main} }`,
      "app/scripts/split.py": "",
      "app/conf/a/b.yaml": "",
      "app/conf/notes.txt": "",
      "other/notes.txt": "",
    });
    assert.deepEqual(needed.resources, ["a/b.yaml", "resources/split.py"]);
  });

  it("packs resources of any name, and the scripts beside the sources of an IDE", async () => {
    const names = [".env", "out/a.txt", "resources/node_modules/a/index.js", "target/a.txt"];
    const { resources } = await listNeeded({
      ...Object.fromEntries(names.map((name) => [`src/main/resources/${name}`, ""])),
      "src/A.java": `class A { ${main} }`,
      "src/resources/split.py": "",
    });
    assert.deepEqual(resources, [...names, "resources/split.py"].sort());
  });

  it("packs neither files that its pom excludes nor tool output in its own folder", async () => {
    const resource = "<directory>.</directory><excludes><exclude>keys/</exclude><exclude>*.xml</exclude></excludes>";
    const { resources } = await listNeeded({
      "pom.xml": `<project><build><resources><resource>${resource}</resource></resources></build></project>`,
      "A.java": `class A { ${main} }`,
      ...Object.fromEntries(["words.txt", "keys/own.pem", ".env", "target/a.jar"].map((path) => [path, ""])),
    });
    assert.deepEqual(resources, ["words.txt"]);
  });

  for (const [files, message, hint] of [
    [["build.sbt", "src/main/scala/A.scala"], /Scala project$/, /`sbt assembly`/],
    [["pom.xml", "core/src/main/scala/A.scala"], /Scala project$/, /`mvn package`/],
    [["pom.xml", "src/main/kotlin/A.kt"], /Kotlin project$/, /`mvn package`/],
    [["build.gradle.kts", "src/main/kotlin/A.kt"], /Kotlin project$/, /`gradle shadowJar`/],
    [["project.clj", "src/a.clj", "multilang/resources/split.py"], /Clojure project$/, /`lein uberjar`/],
    [["project.clj", "config.json", "topologies/wordcount.py"], /streamparse project$/, /`sparse submit`/],
  ] as const)
    it(`gets a hint on how to run it if it has ${files.join(" and ")}`, async () => {
      await using directory = await createFolder(Object.fromEntries(files.map((file) => [file, "<project/>"])));
      assert.equal(await isJavaSource(fs, directory.path), true);
      await assert.rejects(choose(directory.path), { code: "SL-JAR-CLASS", message, hint });
    });

  it("counts a generator's schemas as sources, and notices generated code that is older", async () => {
    const pom =
      "<project><build><plugins><plugin><artifactId>avro-maven-plugin</artifactId></plugin></plugins></build></project>";
    await using directory = await createFolder({
      "pom.xml": pom,
      "schemas/order.avsc": "{}",
      "src/main/java/Order.java": "/** Autogenerated by Avro. DO NOT EDIT DIRECTLY */ class Order {}",
      "src/main/java-templates/Version.java.in": "",
      "output.txt": "",
    });
    const listed = (await listJavaSources(fs, directory.path)).map((file) => relative(directory.path, file)).sort();
    assert.deepEqual(listed, [
      "pom.xml",
      "schemas/order.avsc",
      "src/main/java-templates/Version.java.in",
      "src/main/java/Order.java",
    ]);
    const isOutdated = async (schemaSecs: number) => {
      for (const file of listed) await utimes(directory.join(file), 100, file.endsWith(".avsc") ? schemaSecs : 100);
      const tree = new SourceTree(fs);
      const source = await tree.read(directory.join("src/main/java/Order.java"));
      return hasOutdatedCode(tree, await findProject(tree, source.path, null), [source]);
    };
    assert.deepEqual([await isOutdated(101), await isOutdated(110)], [false, true]);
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

describe("a folder with Flux files", () => {
  const flux = "name: a\nspouts: [{ id: s, className: demo.Five }]";
  const files = {
    "pom.xml": "<project/>",
    "src/main/java/demo/Five.java": "package demo; public class Five {}",
    "src/main/java/demo/Tool.java": `package demo; public class Tool { ${main} }`,
    "src/main/resources/settings.yaml": "name: b",
    "a.yaml": flux,
  };

  it("runs its only Flux file, and compiles the classes that the file names", async () => {
    await using directory = await createFolder(files);
    const words = ["org.apache.storm.flux.Flux", "--no-splash", "-e", directory.join("a.yaml")];
    assert.deepEqual(await choose(directory.path, "-e"), words);
    assert.deepEqual((await listNeeded(files)).sources, ["a.yaml", "src/main/java/demo/Five.java"]);
    assert.deepEqual(await choose(directory.path, "Tool"), ["demo.Tool"]);
  });

  it("lists the Flux files if there are several, and runs the one that the user names", async () => {
    await using directory = await createFolder({ ...files, "b.yaml": flux });
    await assert.rejects(choose(directory.path), { code: "SL-JAR-CLASS", hint: /a\.yaml.*\n.*b\.yaml/ });
    assert.equal((await choose(directory.path, "b.yaml")).at(-1), directory.join("b.yaml"));
  });

  it("prefers a program with a topology", async () => {
    await using directory = await createFolder({
      ...files,
      "src/main/java/Top.java": `class Top { LocalCluster c; ${main} }`,
    });
    assert.deepEqual(await choose(directory.path), ["Top"]);
  });
});

it("a program with Spring needs its beans, although no code names them", async () => {
  const others = {
    "a/b/Store.java": "package a.b; @Service class Store {}",
    "a/Old.java": "package a; class Old { Config conf; }",
  };
  const list = async (field: string) =>
    (await listNeeded({ ...others, "a/App.java": `package a; class App { ${field} ${main} }` })).sources;
  assert.deepEqual(await list("SpringApplication application;"), ["a/App.java", "a/b/Store.java"]);
  assert.deepEqual(await list(""), ["a/App.java"]);
});
