/** Imports an exported bundle into an empty folder, without a network, npm or the machine's Node, and runs it there. */

import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { describe, it } from "node:test";
import { labFolders } from "../../labs/lab-table.ts";
import { join } from "../../src/platform/base/paths.ts";
import { createTemporaryDirectory, startProcess, startStormLab, timeouts } from "../kit/index.ts";
import { assertServesDocs, docsArgs } from "./served-docs.ts";

describe("a bundle for a classroom without a network", () => {
  it("is exported, verified and imported, and the imported copy runs a word count", async () => {
    await using directory = await createTemporaryDirectory();
    const cwd = directory.path;
    // Fake an installed Apache Storm, so that the export does not have to download it.
    const lib = "apache/apache-storm-2.8.3/lib";
    const jar = "storm-client.jar";
    await mkdir(directory.join("home", lib), { recursive: true });
    await writeFile(directory.join("home", lib, jar), "a jar");
    await symlink("lib", directory.join("home", `${lib}-worker`));
    await writeFile(directory.join("cluster.yaml"), "engine: apache-storm\n");
    await using exporting = startStormLab(["bundle", "export", "lab.tar.gz", "--file", "cluster.yaml"], {
      cwd,
      env: { STORM_LAB_HOME: directory.join("home") },
    });
    await exporting.assertExit(0, timeouts.cluster);
    assert.match(exporting.stdout, /wrote .*lab\.tar\.gz: \d+ files/);
    await using again = startStormLab(["bundle", "export", "lab.tar.gz"], { cwd });
    await again.assertExit(5, timeouts.cluster);

    const archive = await readFile(directory.join("lab.tar.gz"));
    await writeFile(directory.join("half.tar.gz"), archive.subarray(0, archive.length >> 1));
    await using half = startStormLab(["bundle", "import", "half.tar.gz", "--dir", "half"], { cwd });
    await half.assertExit(3, timeouts.cluster);
    assert.match(half.stderr, /SL-BUNDLE-DAMAGED/);
    assert.equal(existsSync(directory.join("half")), false);

    await using importing = startStormLab(["bundle", "import", "lab.tar.gz", "--dir", "room/lab"], {
      cwd,
      env: { STORM_LAB_HOME: directory.join("room/home") },
    });
    await importing.assertExit(0, timeouts.cluster);
    const program = /^next {2}(\S+) up$/m.exec(importing.stdout)?.[1] ?? "";
    assert.equal(program, directory.join("room/lab/storm-lab"));

    for (const folder of [lib, `${lib}-worker`])
      assert.equal(await readFile(directory.join("room/home", folder, jar), "utf8"), "a jar");
    assert.deepEqual(await readdir(directory.join("home/apache")), ["apache-storm-2.8.3"]);
    assert.deepEqual(await readdir(directory.join("room/home/apache")), ["apache-storm-2.8.3"]);

    await using sums = startProcess("sha256sum", ["--quiet", "-c", "SHA256SUMS"], { cwd: directory.join("room/lab") });
    await sums.assertExit(0, timeouts.cluster);
    // The machine's Node cannot be found, and neither can a package registry.
    const env = { PATH: "/usr/bin:/bin", HOME: cwd, NODE_PATH: undefined, npm_config_registry: "http://127.0.0.1:1/" };
    await using versionRun = startProcess(program, ["version"], { cwd, env });
    await versionRun.assertExit(0, timeouts.cluster);
    assert.match(versionRun.stdout, /^storm-lab \d+\.\d+\.\d+ \(Node v/);
    const text = directory.join("text.txt");
    await writeFile(text, "a b a\nb a\n");
    const topology = directory.join("room/lab/labs/02-word-count/solution/topology.ts");
    await using counting = startProcess(program, ["local", topology, "--input", text, "--output", "json"], {
      cwd,
      env,
    });
    await counting.assertExit(0, timeouts.cluster);
    assert.match(counting.stdout, /"a":3/);
    await using docs = startProcess(program, docsArgs, { cwd, env });
    await assertServesDocs(docs);
    await assertIsForStudents(program, { cwd, env: { ...env, STORM_LAB_HOME: directory.join("room/home") } });
  });

  const skip =
    process.env.STORM_LAB_INSTALL === "1" ? false : "downloads a Node: npm run ci:release, or set STORM_LAB_INSTALL=1";
  it("contains only the target platform's Node when it is exported with --for", { skip }, async () => {
    await using directory = await createTemporaryDirectory();
    const spawnOptions = { cwd: directory.path, env: { STORM_LAB_HOME: directory.join("home") } };
    await using exporting = startStormLab(["bundle", "export", "mac.tar.gz", "--for", "darwin-arm64"], spawnOptions);
    await exporting.assertExit(0, timeouts.job);
    await using unpacking = startProcess(
      "tar",
      ["xzvf", "mac.tar.gz", "--wildcards", "*/bin/node", "*/darwin/arm64/*"],
      spawnOptions,
    );
    await unpacking.assertExit(0, timeouts.cluster);
    const nodes = unpacking.stdout.match(/^.*\/bin\/node$/gm) ?? [];
    assert.equal(nodes.length, 1);
    // A Mach-O file for ARM64 begins with these bytes.
    assert.equal((await readFile(directory.join(nodes[0] ?? ""))).toString("hex", 0, 8), "cffaedfe0c000001");
  });
});

/** The graded labs must work without their solutions, and commands that need a solution must say so. */
async function assertIsForStudents(program: string, options: Parameters<typeof startProcess>[2]): Promise<void> {
  const run = async (commandLine: string, exitCode: number) => {
    await using command = startProcess(program, commandLine.split(" "), options);
    await command.assertExit(exitCode, timeouts.job);
    return command.stdout + command.stderr;
  };
  for (const lab of labFolders) {
    const folder = join(program, "../labs", lab);
    assert.doesNotMatch((await readdir(folder, { recursive: true })).join("\n"), /solution|hidden|mistakes/);
    const inputs = await readdir(join(folder, "inputs"));
    assert.deepEqual(
      await readdir(join(folder, "expected")),
      inputs.map((input) => `${input}.json`),
    );
  }
  for (const commandLine of ["grade 20 .", "lab verify 20", "new lab mine --project"])
    assert.match(await run(commandLine, 2), /SL-LAB-STUDENT-COPY/);
  await run("lab start 20 --in typescript", 0);
  assert.match(await run("lab solution --anyway", 2), /SL-LAB-SOLUTION/);
  await run("lab next", 0);
  assert.match(await run("lab check", 8), /balances\["/);
}
