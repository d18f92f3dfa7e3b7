/**
 * Runs programs from a repository like those found online: chapters, Storm 0.x, unavailable or undeclared libraries.
 */

import assert from "node:assert/strict";
import { mkdir, readdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { after, before, describe, it } from "node:test";
import { commandTexts } from "../../../src/cli/index.ts";
import { type ClusterHome, createClusterHome } from "../../e2e/cluster-processes.ts";
import { textPattern } from "../../kit/index.ts";
import { interopSkipped } from "../interop.ts";
import { warmHome } from "../warm-home.ts";

const formatDependency = (name: string, version: string) =>
  `<dependency><groupId>${name.replace(":", "</groupId><artifactId>")}</artifactId><version>${version}</version></dependency>`;
const gone = formatDependency("org.example.storm-lab:gone", "1");
const formatPom = (...dependencies: string[]) => `<project><dependencies>${dependencies.join("")}</dependencies>
  <build><sourceDirectory>src/jvm</sourceDirectory><plugins><plugin><artifactId>maven-compiler-plugin</artifactId>
  <configuration><source>1.5</source><target>1.5</target></configuration></plugin></plugins></build></project>`;
const formatMain = (imports: string, body: string) => `package book; ${imports}
  public class Main { public static void main(String[] args) throws Exception { ${body} System.exit(0); } }`;

const files = {
  "one/pom.xml": formatPom(formatDependency("storm:storm", "0.8.2"), gone),
  "one/drinks.txt": "tea\n",
  "one/src/jvm/book/Broken.java": "package book; class Broken {",
  "one/src/jvm/book/Main.java": formatMain(
    // This source mixes the package names of Storm 0.x and Storm 1.
    "import backtype.storm.Config; import org.apache.storm.tuple.Values; import sun.gone.Unused;",
    `new Config().setDebug(new Values().isEmpty());
     System.out.println("package " + ClassLoader.getSystemResource("book/").getProtocol());
     System.out.println("read " + java.nio.file.Files.readAllLines(java.nio.file.Paths.get("drinks.txt")));`,
  ),
  "two/pom.xml": formatPom(formatDependency("com.google.code.gson:gson", "2.8.9"), gone),
  "two/src/jvm/book/Drink.java": "package book; @lombok.Value class Drink { String name; }",
  "two/src/jvm/book/Main.java": formatMain(
    "import com.google.common.base.Joiner; import com.google.gson.Gson; import javax.xml.bind.DatatypeConverter;",
    `String hex = DatatypeConverter.printHexBinary(new byte[] {10});
     System.out.println(Joiner.on(" ").join(new Gson().toJson(new Drink("tea")), new Drink("tea").getName(), hex));`,
  ),
  "three/pom.xml": formatPom(gone),
  "three/src/jvm/book/Main.java": formatMain("import org.example.gone.Client;", "new Client();"),
};

describe("a repository with chapters", { skip: interopSkipped }, () => {
  let lab: ClusterHome;
  const runChapter = (name: string, code = 0) => lab.run(["local", `book/${name}/src/jvm/book/Main.java`], code);
  before(async () => {
    lab = await createClusterHome();
    await warmHome(lab.home);
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(lab.directory.join("book", path)), { recursive: true });
      await writeFile(lab.directory.join("book", path), text);
    }
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("lists the command of each program", async () => {
    const commands = (await lab.run(["local", "book"], 2)).match(/local book\/\w+\/src\/jvm\/book\/Main\.java/g);
    assert.equal(commands?.length, 3);
  });

  it("runs code for Storm 0.x in its own folder, without Maven, beside a broken file and a missing library", async () => {
    const output = await runChapter("one");
    assert.match(output, /^read \[tea\]$/m);
    assert.match(output, /^package jar$/m);
    assert.doesNotMatch(output, textPattern(commandTexts.getArtifacts));
  });

  it("fetches the available libraries, including undeclared ones, and repeats no work in a second run", async () => {
    const listBuilds = () => readdir(join(lab.home, "java", "builds"));
    assert.match(await runChapter("two"), /^\{"name":"tea"\} tea 0A$/m);
    const builds = await listBuilds();
    const again = await runChapter("two");
    assert.match(again, /^\{"name":"tea"\} tea 0A$/m);
    assert.doesNotMatch(again, /Maven/);
    assert.deepEqual(await listBuilds(), builds);
  });

  it("reports an unavailable library if the code needs it", async () => {
    assert.match(await runChapter("three", 3), /SL-JAR-ARTIFACTS[\s\S]*org\.example\.storm-lab:gone/);
  });
});
