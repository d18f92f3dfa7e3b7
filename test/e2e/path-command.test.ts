/** Puts storm-lab on the PATH of a new user, and calls it from that user's real shell. */
import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { lstat, mkdir, readFile, stat, symlink, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { createTemporaryDirectory, startProcess, startStormLab, timeouts } from "../kit/index.ts";

async function createUser(folders: readonly string[] = []) {
  const directory = await createTemporaryDirectory();
  const home = directory.join("my home");
  await mkdir(home);
  const PATH = [...folders.map((folder) => `${home}/${folder}`), "/usr/bin", "/bin"].join(":");
  const env = { HOME: home, PATH, SHELL: "/bin/bash", ZDOTDIR: "", XDG_CONFIG_HOME: "" };
  return {
    home,
    env,
    async run(exitCode: number, ...args: string[]) {
      await using child = startStormLab(["path", ...args], { env });
      await child.assertExit(exitCode, timeouts.process);
      return child.stdout + child.stderr;
    },
    async runInShell(exitCode: number, line: string) {
      await using child = startProcess("/bin/bash", ["-c", line], { env, cwd: home });
      await child.assertExit(exitCode, timeouts.process);
      return child.stdout + child.stderr;
    },
    [Symbol.asyncDispose]: () => directory[Symbol.asyncDispose](),
  };
}

const skip = process.platform === "linux" ? false : "bash has other startup files here";

describe("storm-lab path", { skip }, () => {
  it("changes no startup file if a folder of the user is on the PATH", async () => {
    await using user = await createUser(["bin"]);
    await user.run(0, "add");
    assert.match(await user.runInShell(0, "storm-lab version"), /^storm-lab \d/);
    assert.equal(existsSync(`${user.home}/.bashrc`), false);
    assert.match(await user.run(0, "remove"), /\/bin\/storm-lab/);
    assert.match(await user.runInShell(127, "storm-lab version"), /not found/);
    assert.doesNotMatch(await user.run(0, "remove"), /\/bin\/storm-lab/, "it names no file, because none is left");
  });

  it("adds one line to .bashrc only after confirmation, and restores the file's bytes, mode and link", async () => {
    await using user = await createUser();
    const file = `${user.home}/settings/bashrc`;
    const link = `${user.home}/.bashrc`;
    const before = Buffer.from("# \xd6\xd0\xce\xc4\nalias l=ls\n", "latin1");
    await mkdir(`${user.home}/settings`);
    await writeFile(file, before, { mode: 0o600 });
    await symlink(file, link);
    assert.match(await user.run(2, "add"), /SL-CONFIRM .*\.bashrc/);
    assert.equal(existsSync(`${user.home}/.local`), false);

    const [, line = ""] = /[:：]\n +(.*)\n/.exec(await user.run(0, "add", "--yes")) ?? [];
    assert.match(await user.runInShell(0, `${line}; storm-lab version`), /^storm-lab \d/);
    await user.run(0, "add", "--yes");
    assert.equal((await readFile(file, "latin1")).match(/export PATH/g)?.length, 1);

    await user.runInShell(0, ". ./.bashrc; storm-lab path remove");
    assert.deepEqual(await readFile(file), before);
    assert.equal((await stat(file)).mode & 0o777, 0o600);
    assert.ok((await lstat(link)).isSymbolicLink());
    assert.equal(existsSync(`${user.home}/.local/bin/storm-lab`), false);
  });

  it("deletes a startup file that contains only the line that it added", async () => {
    await using user = await createUser();
    await user.run(0, "add", "--yes");
    assert.ok(existsSync(`${user.home}/.bashrc`));
    await user.run(0, "remove");
    assert.equal(existsSync(`${user.home}/.bashrc`), false);
  });

  it("neither replaces nor removes another program called storm-lab", async () => {
    await using user = await createUser(["bin"]);
    await mkdir(`${user.home}/bin`);
    await writeFile(`${user.home}/bin/storm-lab`, "mine\n");
    assert.match(await user.run(5, "add", "--yes"), /SL-PATH-TAKEN/);
    await user.run(0, "remove");
    assert.equal(await readFile(`${user.home}/bin/storm-lab`, "utf8"), "mine\n");
  });

  it("names the missing file when storm-lab's folder was moved", async () => {
    await using user = await createUser(["bin"]);
    await user.run(0, "add");
    const script = `${user.home}/bin/storm-lab`;
    await writeFile(script, (await readFile(script, "utf8")).replaceAll("storm-lab.mjs", "moved.mjs"));
    assert.match(await user.runInShell(127, "storm-lab version"), /storm-lab .*\/moved\.mjs\b/);
  });
});
