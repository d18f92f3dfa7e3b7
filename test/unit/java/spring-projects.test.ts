/** Checks what a build reads of a project with Spring, and which database its settings name. */
import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { keepsParameterNames } from "../../../src/java/build/pom.ts";
import { findProgram, readProgramFiles } from "../../../src/java/build/program.ts";
import { readResource } from "../../../src/java/build/resource-filter.ts";
import { SourceTree } from "../../../src/java/build/source-tree.ts";
import { findNeeds } from "../../../src/java/needs/find-needs.ts";
import { resolveSettings, type SettingsFile } from "../../../src/java/needs/settings.ts";
import { realFileSystem as fs } from "../../../src/runtime/index.ts";
import { chooseDatabase, findGuessedDatabase, listLoadedDatabases } from "../../../src/services/servers.ts";
import { repositoryRoot } from "../../kit/index.ts";

function findDatabases(files: readonly SettingsFile[], ...args: string[]): readonly string[] {
  const calls = ["org/springframework/boot/SpringApplication.run:()V"];
  const readSettings = () => resolveSettings(files, args);
  return findNeeds({ calls, constants: [], readSettings, hasMysqlDriver: true }).databases;
}

describe("a project with Spring", () => {
  for (const [project, unnamedSource, hasParameterNames] of [
    ["boot-in-main", "Row", true],
    ["boot-in-bolt", "Word", false],
    ["spring-modules", "StoredWords", false],
  ] as const)
    it(`${project} has its scanned classes, and names its database`, async () => {
      const tree = new SourceTree(fs);
      const path = `${repositoryRoot}/test/interop/services/projects/${project}`;
      const { source, given } = await findProgram(tree, { command: "local", path, argv: [] });
      const { sources, resources, projects } = await readProgramFiles(tree, source, given);
      assert.ok(sources.some(({ name }) => name === unnamedSource));
      assert.equal(keepsParameterNames(projects[0].build.poms), hasParameterNames);
      const files: SettingsFile[] = [];
      for (const [name, file] of resources)
        files.push({ name, text: Buffer.from(await readResource(fs, projects, file)).toString() });
      assert.equal(findDatabases(files)[0], project.replaceAll("-", "_"));
    });

  it("prefers the active profile's document in a YAML file, and lets an argument set the profile", () => {
    const documents = ["a", "b"].map((name) => `spring:\n  profiles: ${name}\nurl: jdbc:mysql://h/${name}`);
    const files = [{ name: "application.yml", text: ["spring.profiles.active: b", ...documents].join("\n---\n") }];
    assert.deepEqual(findDatabases(files), ["b", "a"]);
    assert.deepEqual(findDatabases(files, "--spring.profiles.active=a"), ["a", "b"]);
  });
});

describe("the database of an SQL file", () => {
  it("is the program's database, or else the one named in the SQL dump", () => {
    const dump = { path: "/p/all.sql", text: "/*\n Source Schema   : shop\n*/" };
    assert.equal(chooseDatabase(dump, ["logs", "shop"]), "shop");
    assert.equal(chooseDatabase(dump, ["logs"]), "logs");
    assert.equal(chooseDatabase(dump, []), "shop");
    assert.equal(chooseDatabase({ ...dump, text: "" }, []), "all");
  });

  it("is a guess unless the file names it before its first change", () => {
    const guess = (text: string, path = "a.sql") => findGuessedDatabase({ path, text }, ["logs", "shop"]);
    assert.equal(guess("DROP TABLE t;"), "logs");
    assert.equal(guess("SET NAMES utf8; TRUNCATE t;\nUSE shop;"), "logs");
    assert.equal(guess("DROP DATABASE shop;\nCREATE DATABASE shop;\nUSE shop;\nDROP TABLE t;"), null);
    assert.equal(guess("DROP TABLE t;", "shop.sql"), "shop");
    assert.equal(guess("/*\n Source Schema : shop\n*/\nDROP TABLE t;"), null);
  });

  it("is reported as the one that the file's USE statement selects", () => {
    const list = (text: string) => listLoadedDatabases({ path: "a.sql", text }, "shop");
    assert.deepEqual(list("CREATE DATABASE b; USE `b`;\nCREATE TABLE t (x INT);"), ["b"]);
    assert.deepEqual(list("CREATE TABLE t (x INT);\nuse b;"), ["shop", "b"]);
  });
});
