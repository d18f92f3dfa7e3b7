/** Reads labs and submissions from real folders. */
import assert from "node:assert/strict";
import { chmod, symlink } from "node:fs/promises";
import { after, describe, it } from "node:test";
import { gzipSync } from "node:zlib";
import { Pax } from "tar/core/raw";
import type { ProvisionContext } from "../../../../provision/index.ts";
import type { StormLabError } from "../../../../src/platform/base/index.ts";
import { encodeTarEntry, tarEnd } from "../../../../src/platform/base/tar.ts";
import { zip } from "../../../../src/platform/base/zip.ts";
import { createRealRuntime } from "../../../../src/runtime/index.ts";
import { readFolder, readZip, writeFolder } from "../../../../src/teaching/homework/file-tree.ts";
import { GradeFolder } from "../../../../src/teaching/homework/grading/grade-folder.ts";
import { listSubmissions, readSubmission } from "../../../../src/teaching/homework/grading/submissions.ts";
import { readHomework } from "../../../../src/teaching/homework/homework-file.ts";
import { loadYamlLab, packHandout, unpackHandout } from "../../../../src/teaching/homework/index.ts";
import { LabCatalog, LabSession, lintLabs, ProgressFile, startLab } from "../../../../src/teaching/lab-engine/index.ts";
import { createTemporaryDirectory, posixOnly } from "../../../kit/index.ts";

const runtime = createRealRuntime({ name: "teacher", self: { command: [] }, sink: () => {} });
const { fs } = runtime;
const root = await createTemporaryDirectory();
after(() => root[Symbol.asyncDispose]());

type Files = Record<string, string | Uint8Array>;
const toTree = (files: Files) => new Map(Object.entries(files).map(([path, content]) => [path, Buffer.from(content)]));
const yaml = "id: sums\ntopology: topology.ts\nclass: a.Main\nresult: sum\nchecks:\n  result: 1\n";
const labFiles = {
  "lab.yaml": yaml,
  "zh.md": "# 求和\n\n## rules: 规则\n\n## result: 结果\n",
  "starter/spout.ts": "spout",
};
let folders = 0;

async function write(files: Files): Promise<string> {
  const folder = root.join(String(folders++));
  await writeFolder(fs, toTree(files), folder);
  return folder;
}

const homework = (await readHomework(fs, await write(labFiles))) ?? assert.fail("there is a lab.yaml");

describe("a folder of submissions", () => {
  async function read(files: Files): Promise<Record<string, string>> {
    const folder = await write(files);
    const entries = (await listSubmissions(fs, folder, [])).map(async (submission) => [
      submission.student,
      await readSubmission(fs, homework, folder, submission).then(
        (tree) => [...tree.keys()].join(" "),
        (error: StormLabError) => error.why,
      ),
    ]);
    return Object.fromEntries(await Promise.all(entries));
  }

  it("yields each student's topology, however it is packed", async () => {
    const packed = zip(
      toTree({ "lab\\topology.ts": "", "lab\\solution\\topology.ts": "", "__MACOSX/topology.ts": "" }),
    );
    const jar = zip(toTree({ "a/Main.class": "" }));
    const found = await read({
      ...{
        "anna/work/topology.ts": "",
        "anna/work/a.ts": "",
        "anna/work/.git/b": "",
        "ben.zip": packed,
        "chen_file/work.zip": packed,
      },
      ...{
        "dora.ts": "",
        "emil.jar": jar,
        "fang.zip": zip(toTree({ "p/pom.xml": "", "p/target/a.jar": jar })),
        ".DS_Store": "",
      },
    });
    assert.deepEqual(found, {
      anna: "spout.ts a.ts topology.ts",
      ben: "spout.ts topology.ts solution/topology.ts",
      chen_file: "spout.ts topology.ts solution/topology.ts",
      dora: "spout.ts topology.ts",
      emil: "emil.jar",
      fang: "pom.xml target/a.jar",
    });
  });

  it("adds the starter's other files to a student's file, whether it is alone, in a zip or in a folder", async () => {
    const found = await read({
      "alone.ts": "",
      "named.zip": zip(toTree({ "topology.ts": "" })),
      "renamed.zip": zip(toTree({ "work/zoe.ts": "", "report.pdf": "" })),
      "folder/topology.ts": "",
    });
    assert.deepEqual(Object.values(found), Array(4).fill("spout.ts topology.ts"));
  });

  it("unpacks what course sites export, and joins the files of one student", async () => {
    const packed = zip(toTree({ "topology.ts": "" }));
    const longName = new Pax({ path: `./${"work/".repeat(60)}topology.ts` }).encode();
    const file = encodeTarEntry({ path: "cut", isExecutable: false, bytes: Buffer.from("code") });
    const found = await read({
      "anna.zip": zip(toTree({ "code.zip": packed, "pictures.zip": zip(toTree({ "a.png": "" })), "report.doc": "" })),
      "ben.tar.gz": gzipSync(Buffer.concat([longName, file, tarEnd])),
      "chen_501_9001_spout.ts": "",
      "chen_LATE_501_9002_topology-1.ts": "",
      "dora_7_assignsubmission_file_/a.zip": packed,
      "dora_7_assignsubmission_onlinetext_/text.html": "",
      "hw_2026_001_emil.zip": packed,
      "hw_2026_002_fang.zip": packed,
    });
    const students = ["anna", "ben", "chen_501", "dora_7", "hw_2026_001_emil.zip", "hw_2026_002_fang.zip"];
    assert.deepEqual(found, Object.fromEntries(students.map((student) => [student, "spout.ts topology.ts"])));
  });

  it("reports a submission that contains two versions of the topology", async () => {
    for (const other of ["final/topology.ts", "topology (2).ts"])
      assert.match(
        (await read({ "anna/topology.ts": "", [`anna/${other}`]: "createTopology" })).anna ?? "",
        /^it contains both/,
      );
    const renamed = await read({
      "anna/a.ts": "createTopology",
      "anna/a(1).ts": "createTopology",
      "ben/topology.ts.txt": "",
    });
    assert.match(renamed.anna ?? "", /a\(1\)\.ts/);
    assert.match(renamed.ben ?? "", /topology\.ts\.txt/);
  });

  it("limits the depth of nested archives", async () => {
    let packed = zip(toTree({ "topology.ts": "" }));
    for (let depth = 0; depth < 4; depth++) packed = zip(toTree({ "a.zip": packed }));
    assert.match((await read({ "anna.zip": packed })).anna ?? "", /cannot unpack/);
  });

  it("omits no student, and reports why a submission cannot be read", async () => {
    const tooLarge = Buffer.from(zip(toTree({ "topology.ts": "" })));
    tooLarge.writeUInt32LE(2 ** 30, tooLarge.lastIndexOf("PK\x01\x02") + 24);
    const found = await read({
      ...{ "anna.rar": "", "ben.zip": "text", "Ben/a/topology.ts": "", "Ben/b/topology.ts": "", "dora.zip": tooLarge },
      "chen.zip": zip(toTree({ "../topology.ts": "" })),
    });
    assert.deepEqual(found, {
      "anna.rar": "storm-lab cannot unpack anna.rar; replace it with a folder that contains its files",
      Ben: "it contains both a/topology.ts and b/topology.ts; remove the one that should not be graded",
      "ben.zip": "it is not a zip file, is damaged, or is password-protected",
      chen: "the path ../topology.ts may point outside its folder",
      dora: "it exceeds 10000 files or 64 MB",
    });
  });

  it("follows no link to the teacher's files", { skip: posixOnly("links without an administrator") }, async () => {
    const folder = await write({ "topology.ts": "" });
    await symlink(homework.folder, `${folder}/lab`);
    await symlink(`${homework.folder}/lab.yaml`, `${folder}/a.ts`);
    assert.deepEqual([...(await readFolder(fs, folder)).keys()], ["topology.ts"]);
  });
});

const openCatalog = (home: string) =>
  LabCatalog.open(runtime, { builtIn: [], root: root.path, home: root.join(home), loadYamlLab });

describe("a lab's folder", () => {
  it("is refused with the line and the key that is wrong", async () => {
    const cases = [
      [yaml.replace("result: sum", "reslt: sum"), /lab\.yaml:4$/, /did you mean result/],
      [yaml.replace("  result: 1", "  twice: 1"), /lab\.yaml:5$/, /^checks must be the points/],
      [yaml.replace("topology.ts", "../solution.ts"), /lab\.yaml:2$/, /^topology must be a file/],
    ] as const;
    for (const [text, message, why] of cases)
      await assert.rejects(readHomework(fs, await write({ "lab.yaml": text })), { message, why });
  });

  it("keeps its number, and does not affect other labs when it is broken", async () => {
    const first = await write(labFiles);
    const second = await write({ ...labFiles, "lab.yaml": yaml.replace("sums", "more") });
    const catalog = await openCatalog("numbers");
    for (const folder of [first, second, first]) await catalog.add(await catalog.resolve(folder));
    await fs.remove(`${first}/lab.yaml`);
    const later = await openCatalog("numbers");
    assert.deepEqual(
      later.require("102").steps.map(({ id, kind }) => `${id} ${kind}`),
      ["rules read", "result do"],
    );
    assert.throws(() => later.require("sums"), { code: "SL-LAB-DEFINITION" });
  });

  it("is handed out without the solution, the hidden inputs, or any file that storm-lab does not know", async () => {
    const secrets = {
      "solution/topology.ts": "",
      "hidden/b.txt": "",
      "expected/b.txt.json": "2",
      "mistakes.yaml": "",
      "old/topology.ts": "",
    };
    const catalog = await openCatalog("handout");
    const lab = await catalog.resolve(
      await write({ ...labFiles, ...secrets, "inputs/a.txt": "", "expected/a.txt.json": "1" }),
    );
    const handout = await packHandout(runtime, lab);
    const paths = ["expected/a.txt.json", "inputs/a.txt", "lab.yaml", "starter/spout.ts", "zh.md"];
    assert.deepEqual(
      [...readZip(handout.zip, "").keys()].sort(),
      paths.map((path) => `sums/${path}`),
    );
    assert.equal(
      (await catalog.resolve(await unpackHandout(runtime, handout.zip, "", root.join("student")))).id,
      "sums",
    );
  });
});

describe("a lab with code", () => {
  async function load(fields: object, files: Files = {}, imports = "") {
    const lab = { id: "notes", minutes: 5, needs: null, mistakes: {}, steps: [{ id: "one", kind: "read" }], ...fields };
    const text = "# Notes\n\n- a goal\n\n## one: One\n\nRead this.\n";
    const folder = await write({
      "lab.ts": `${imports}export const lab = ${JSON.stringify(lab)};`,
      "en.md": text,
      ...files,
    });
    return (await openCatalog("code")).resolve(folder);
  }

  it("is handed out with the paths that it lists, but without their neighbours", async () => {
    const files = { "data/orders.txt": "1", "data/answers.txt": "2", "given/deep/a.txt": "3", "solution/a.txt": "4" };
    const { paths } = await packHandout(runtime, await load({ files: ["./data/orders.txt"], starter: "given" }, files));
    assert.deepEqual(paths.toSorted(), ["data/orders.txt", "en.md", "given/deep/a.txt", "lab.ts"]);
  });

  it("is not handed out if students would lack a module or a listed file", async () => {
    for (const imports of ['import "./settings.ts";', 'const read = async () => await import("./settings.ts");']) {
      const importing = await load({}, { "settings.ts": "export {};" }, imports);
      const message = `the lab cannot be used because of ${importing.folder}/settings.ts`;
      await assert.rejects(packHandout(runtime, importing), { message, why: /move it into checks\// });
    }
    const listing = await load({ files: ["hidden/a.txt"] }, { "hidden/a.txt": "" });
    await assert.rejects(packHandout(runtime, listing), { message: /hidden\/a\.txt$/, why: /would not receive it/ });
  });

  it("is not handed out if a step has no text in one of its languages", async () => {
    const lab = await load({}, { "zh.md": "# 笔记\n\n## first: 一\n\n请阅读。\n" });
    await assert.rejects(packHandout(runtime, lab), { message: /zh\.md$/, why: /"## one: TITLE" is missing/ });
  });

  it("names the file and the line of a syntax error in its checks", async () => {
    const loading = load({}, { "checks/a.ts": "export {};\nconst = 1;\n" }, 'import "./checks/a.ts";');
    await assert.rejects(loading, { code: "SL-LAB-DEFINITION", message: /checks\/a\.ts:2$/ });
  });

  it("starts beside the previous lab if the student is still in that lab's folder", async () => {
    const home = root.join("two-labs");
    const file = await ProgressFile.open(runtime, home);
    const start = async (id: string, workingDirectory: string) => {
      const session = new LabSession(runtime, await load({ id }), file, () => assert.fail("there is no cluster"));
      const options = { folder: undefined, workingDirectory, isChosen: false, prepareCluster: async () => null };
      await startLab({ runtime, home } as ProvisionContext, session, options);
      return session.progress?.folder ?? "";
    };
    const first = await start("first", home);
    assert.match(await start("second", `${first}/src`), /\/two-labs\/lab-\d+-second$/);
  });

  it("is verified together with another lab that has not been started either", async () => {
    assert.deepEqual(await lintLabs(runtime, [await load({}), await load({ id: "other" })]), []);
  });

  it("fails verification if a path is missing, or leads out of its folder", async () => {
    const installing = { one: [{ name: "a mistake", actions: [{ install: "exercise" }] }] };
    const cases = [
      [{ files: ["data/orders.txt"] }, /data\/orders\.txt$/, /does not exist/],
      [{ edits: [{ edit: "a.ts", from: "1", to: "2" }] }, /starter\/a\.ts$/, /does not exist/],
      [{ starter: "given" }, /given$/, /does not exist/],
      [{ solution: "answers" }, /answers$/, /does not exist/],
      [{ mistakes: installing }, /exercise$/, /does not exist/],
      [{ files: ["../0/lab.yaml"] }, /\.\.\/0\/lab\.yaml$/, /must be relative/],
    ] as const;
    for (const [fields, message, why] of cases)
      await assert.rejects(lintLabs(runtime, [await load(fields)]), { message, why });
  });
});

describe("the grades folder", () => {
  it("is refused if it contains other files, or the grades of another lab", async () => {
    await assert.rejects(GradeFolder.open(fs, await write({ "grades.csv": "" }), "sums"), { code: "SL-GRADE-FOLDER" });
    const folder = await write({});
    await (await GradeFolder.open(fs, folder, "sums")).write({ homework, title: "", language: "en" }, [], {
      en: "",
      zh: "",
    });
    await assert.rejects(GradeFolder.open(fs, folder, "more"), { code: "SL-GRADE-FOLDER" });
  });

  it("is closed to other accounts, even if it was open before", { skip: posixOnly("modes") }, async () => {
    const folder = await write({});
    await chmod(folder, 0o755);
    await GradeFolder.open(fs, folder, "sums");
    assert.equal((await fs.stat(folder))?.mode, 0o700);
  });

  it("keeps a table that the teacher has edited", async () => {
    const path = await write({});
    const folder = await GradeFolder.open(fs, path, "sums");
    const writeTables = () => folder.write({ homework, title: "", language: "en" }, [], { en: "", zh: "" });
    assert.deepEqual([await writeTables(), await writeTables()], [null, null]);
    await fs.writeFile(`${path}/grades.csv`, Buffer.from("mine"));
    assert.equal(String(await fs.readFile((await writeTables()) ?? "")), "mine");
  });
});
