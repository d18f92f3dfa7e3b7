/** Installs storm-lab with npm from a git URL and from a tarball, on old versions of Node, and runs `quickstart`. */
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { delimiter } from "node:path";
import { describe, it } from "node:test";
import {
  createTemporaryDirectory,
  isSoak,
  repositoryRoot,
  startProcess,
  timeouts,
  waitForOutput,
} from "../kit/index.ts";

const skip =
  process.env.STORM_LAB_INSTALL === "1" ? false : "downloads packages: npm run test:all, or set STORM_LAB_INSTALL=1";

/** The first two have each source, each place and each Node once. A soak adds the other pairs. */
const forms = [
  { source: "git", isGlobal: true, node: 20 },
  { source: "tarball", isGlobal: false, node: 24 },
  { source: "git", isGlobal: false, node: 24 },
  { source: "tarball", isGlobal: true, node: 20 },
].slice(0, isSoak ? 4 : 2);

describe("npm", { skip }, () => {
  for (const { source, isGlobal, node } of forms)
    it(`installs ${source} ${isGlobal ? "globally" : "as a dependency"} on Node ${node}`, async () => {
      await using dir = await createTemporaryDirectory();
      const inherited = Object.keys(process.env).filter((name) => name.startsWith("npm_"));
      const env = {
        ...Object.fromEntries(inherited.map((name) => [name, undefined])),
        PATH: [dir.join("package/bin"), process.env.PATH].join(delimiter),
        STORM_LAB_HOME: dir.join("home"),
      };
      const run = async (program: string, ...args: string[]) =>
        (await waitForOutput(startProcess(program, args, { cwd: dir.path, env }), timeouts.job)).trim();
      await run(
        "tar",
        "xzf",
        await run("npm", "pack", "--silent", `node-linux-${process.arch}@${node}`),
        "package/bin",
      );
      assert.ok((await run("node", "--version")).startsWith(`v${node}.`));
      await writeFile(dir.join("package.json"), "{}");
      const from =
        source === "git"
          ? `git+file://${repositoryRoot}#${await run("git", "-C", repositoryRoot, "rev-parse", "HEAD")}`
          : dir.join(await run("npm", "pack", "--silent", "--ignore-scripts", repositoryRoot));
      const globally = ["-g", "--prefix", dir.join("global"), ...(source === "git" ? ["--install-links"] : [])];
      await run("npm", "install", "--no-audit", "--no-fund", ...(isGlobal ? globally : []), from);
      const command = dir.join(isGlobal ? "global/bin" : "node_modules/.bin", "storm-lab");
      assert.match(await run(command, "quickstart"), /1,131,840/);
    });
});
