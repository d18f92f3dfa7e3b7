/** A lock file that several npm commands in one checkout take in turn. Plain JavaScript for any Node. */
import { linkSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { localize } from "../../bin/language.mjs";

const retryMs = 100;
/** After this many tries the user is told what the command waits for. */
const silentTries = 20;
/** A lock of this age is treated as abandoned, for example after a power loss. An install takes only seconds. */
const abandonedMs = 10 * 60_000;

/** Runs `work` while it holds the lock. Takes over the lock of a process that has ended. */
export function withLock(path, work) {
  for (let tries = 0; !take(path); tries++) {
    if (tries === silentTries)
      process.stderr.write(
        localize({
          en: "storm-lab: waiting for another npm command in this checkout to finish\n",
          zh: "storm-lab：正在等待此文件夹中的另一条 npm 命令结束\n",
        }),
      );
    breakAbandoned(path);
    sleep(retryMs);
  }
  const release = () => rmSync(path, { force: true });
  process.once("exit", release);
  try {
    return work();
  } finally {
    process.removeListener("exit", release);
    release();
  }
}

/** The file is written elsewhere and then linked, so a lock always contains its owner's id. */
function take(path) {
  const mine = `${path}.${process.pid}`;
  writeFileSync(mine, String(process.pid));
  try {
    linkSync(mine, path);
    return true;
  } catch (error) {
    if (error.code === "EEXIST") return false;
    throw error;
  } finally {
    rmSync(mine, { force: true });
  }
}

function breakAbandoned(path) {
  try {
    const owner = Number(readFileSync(path, "utf8"));
    if (isAlive(owner) && Date.now() - statSync(path).mtimeMs < abandonedMs) return;
    const aside = `${path}.broken.${process.pid}`;
    renameSync(path, aside);
    rmSync(aside, { force: true });
  } catch (error) {
    if (error.code !== "ENOENT") throw error;
  }
}

function isAlive(pid) {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error.code === "EPERM";
  }
}

export function sleep(ms) {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);
}
