/** Plays through a short course term with real processes. The caller provides one computer, which may run Windows. */
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { watch } from "node:fs";
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parse as parseCsv } from "csv-parse/sync";
import { classMessages } from "../../src/cli/index.ts";
import { deliveryMessages } from "../../src/teaching/classroom/index.ts";
import { readZip } from "../../src/teaching/homework/index.ts";
import {
  findFreePort,
  inOrder,
  type RunningProcess,
  startStormLab,
  textPattern,
  timeouts,
  withDeadline,
} from "../kit/index.ts";

export interface TestComputer {
  /** The folder on this machine in which the commands run. */
  readonly folder: string;
  readonly start: (args: readonly string[], env?: Readonly<Record<string, string>>) => RunningProcess;
}

/** Matches a receipt, and captures its code. */
export const receiptPattern = textPattern(deliveryMessages.receipt, { code: /(\w{8})/ });

export async function createComputer(folder: string): Promise<TestComputer> {
  await mkdir(folder, { recursive: true });
  const base = { STORM_LAB_HOME: join(folder, "home"), STORM_LAB_CLUSTER: undefined };
  return { folder, start: (args, env) => startStormLab(args, { cwd: folder, env: { ...base, ...env } }) };
}

/** `line` is split at spaces. Returns both outputs. */
export async function runAt(
  computer: TestComputer,
  line: string,
  { exitCode = 0, pin = "246810" } = {},
): Promise<string> {
  await using command = computer.start(line.split(" "), { STORM_LAB_PIN: pin });
  await command.assertExit(exitCode, timeouts.command);
  return command.stdout + command.stderr;
}

/** Starts the class server, at a new address each time. */
export async function serveAt(teacher: TestComputer, ...args: string[]) {
  const process = teacher.start([
    "class",
    "serve",
    ...args,
    "--address",
    "127.0.0.1",
    "--port",
    `${await findFreePort()}`,
  ]);
  const [, code = ""] = await process.waitForLine(/class join (\S+)/, timeouts.command);
  return { process, code, [Symbol.asyncDispose]: () => process[Symbol.asyncDispose]() };
}

/**
 * Student 101 alternates between the computers `pc` and `other`. In between, student 201 of another class uses `other`
 * while student 101 is still signed in.
 */
export async function playShortTerm(root: string, other: TestComputer): Promise<void> {
  const teacher = await createComputer(join(root, "teacher"));
  const pc = await createComputer(join(root, "pc"));
  await writeFile(join(teacher.folder, "a.csv"), "学号,姓名\r\n101,韩梅梅\r\n102,李雷\r\n");
  const findFile = async ({ folder }: TestComputer, name: string) =>
    join(folder, "student-101", (await readdir(join(folder, "student-101")))[0] ?? "", name);

  await using first = await serveAt(teacher, "--roster", "a.csv");
  assert.match(await runAt(pc, `class join ${first.code} --number 101 --yes`), /101 韩梅梅/);
  await runAt(pc, "lab start simulated --manual");
  await writeFile(await findFile(pc, "笔记.md"), "first\n");
  const outputs = [await runAt(pc, "class leave")];
  assert.match(
    await runAt(other, `class join ${first.code} --number 101`, { exitCode: 2 }),
    textPattern(classMessages.unknownServer),
  );
  await runAt(other, `class join ${first.code} --number 101 --yes`);
  assert.equal(await readFile(await findFile(other, "笔记.md"), "utf8"), "first\n");

  // The server is killed as soon as it starts to write the upload.
  const work = join(teacher.folder, "home/class/a/work");
  const versions = join(work, (await readdir(work))[0] ?? "");
  const large = randomBytes(150_000).toString("base64");
  await writeFile(await findFile(other, "large.md"), large);
  const written = Promise.withResolvers<unknown>();
  const watcher = watch(versions, written.resolve);
  const killed = withDeadline(written.promise, timeouts.command, "the upload").then(() => first.process.kill());
  await Promise.all([runAt(other, "lab show"), killed]).finally(() => watcher.close());
  await writeFile(await findFile(other, "笔记.md"), "second\r\n");
  const parts = inOrder(textPattern(deliveryMessages.steps), textPattern(deliveryMessages.files));
  assert.match(await runAt(other, "lab predict 1"), textPattern(deliveryMessages.missing, { parts }));

  await using second = await serveAt(teacher, "b");
  await runAt(other, `class join ${second.code} --number 201 --name Chen --yes`, { pin: "135790" });
  assert.match(await runAt(other, "lab show", { exitCode: 2 }), /SL-LAB-NONE/);
  await second.process.kill();

  await using third = await serveAt(teacher, "a");
  outputs.push(await runAt(other, `class join ${third.code} --number 101`));
  await rm(pc.folder, { recursive: true });
  await mkdir(pc.folder);
  await runAt(pc, `class join ${third.code} --number 101 --yes`);
  assert.equal(await readFile(await findFile(pc, "large.md"), "utf8"), large);
  await writeFile(await findFile(pc, "笔记.md"), "third\n");
  outputs.push(await runAt(pc, "class leave"));
  await runAt(other, `class join ${third.code} --number 101`);
  assert.equal(await readFile(await findFile(other, "笔记.md"), "utf8"), "third\n");
  assert.equal(await readFile(await findFile(other, "before-restore/笔记.md"), "utf8"), "second\r\n");
  await third.process.kill();

  const readRows = async (name: string) =>
    parseCsv(await runAt(teacher, `class export --class ${name}`), { bom: true })
      .slice(1)
      .map((row) => row.slice(0, 3).join());
  assert.deepEqual([await readRows("a"), await readRows("b")], [["101,韩梅梅,1", "102,李雷,"], ["201,Chen"]]);
  for (const [index, text] of ["first\n", "second\r\n", "third\n"].entries()) {
    const [, code = ""] = receiptPattern.exec(outputs[index] ?? "") ?? assert.fail(outputs[index]);
    const zip = (await readdir(versions)).find((name) => name.startsWith(code) && name.endsWith(".zip")) ?? "";
    assert.equal(new TextDecoder().decode(readZip(await readFile(join(versions, zip)), zip).get("笔记.md")), text);
  }
}
