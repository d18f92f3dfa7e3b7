/**
 * Makes a checkout ready to run: installs the packages that are missing, and builds when a source is newer than dist/.
 * A fresh clone runs this file first, on any Node, so it is plain JavaScript.
 */
import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { findModernNode, renderError, renderNodeTooOld } from "../../bin/modern-node.mjs";
import { install, isInstalled, listNeededPackages } from "./install.mjs";
import { withLock } from "./lock.mjs";

/**
 * Installs what `script` needs, and builds what is out of date. A second caller waits, and then finds everything done.
 * Returns the Node to continue with. On failure it prints three lines and ends the process.
 */
export function prepare(root, script) {
  const needed = listNeededPackages(root, script);
  const node = isInstalled(root, needed) ? findModernNode(root) : undefined;
  if (node !== undefined && isBuilt(root)) return node;
  return withLock(join(root, ".prepare.lock"), () => {
    if (!isInstalled(root, needed)) installOrFail(root, needed);
    const node = findModernNode(root);
    if (node === undefined) fail(renderNodeTooOld(), 10);
    if (!isBuilt(root)) build(root, node);
    return node;
  });
}

function installOrFail(root, needed) {
  try {
    install(root, needed);
  } catch (error) {
    fail(
      renderError(
        "SL-INSTALL-FAILED",
        { en: "failed to install the packages", zh: "依赖包安装失败" },
        error.message,
        "npm ci --ignore-scripts",
      ),
      3,
    );
  }
}

function isBuilt(root) {
  const stamp = join(root, "dist", ".inputs");
  return (
    existsSync(stamp) &&
    existsSync(join(root, "docs", "api")) &&
    existsSync(join(root, "node_modules", ".bin", "storm-lab")) &&
    readFileSync(stamp, "utf8") === buildInputsDigest(root)
  );
}

function build(root, node) {
  const run = spawnSync(node, [join(root, "scripts", "build.ts")], { cwd: root, stdio: ["ignore", 2, 2] });
  if (run.status !== 0) {
    fail(
      renderError(
        "SL-BUILD-FAILED",
        { en: "the build failed", zh: "构建失败" },
        { en: "see the build output above", zh: "详见上方的构建输出" },
        "npm run build",
      ),
      1,
    );
  }
}

/** Changes whenever a file that the build reads is added, removed or written. */
export function buildInputsDigest(root) {
  const hash = createHash("sha256");
  const ofScripts = ["binary", "build", "build.ts", "playground", "program", "setup"].map((name) => `scripts/${name}`);
  for (const top of ["bin", "src", "provision", "labs", ...ofScripts, "package.json"]) addToDigest(hash, root, top);
  return hash.digest("hex");
}

function addToDigest(hash, root, path) {
  const stat = statSync(join(root, path));
  if (!stat.isDirectory()) {
    hash.update(`${path}\0${stat.size}\0${stat.mtimeMs}\n`);
    return;
  }
  for (const name of readdirSync(join(root, path)).sort()) addToDigest(hash, root, `${path}/${name}`);
}

function fail(text, exitCode) {
  process.stderr.write(text);
  process.exit(exitCode);
}
