/** Installs a package from PyPI in a virtual environment below the system's temporary directory. */

import { execFile } from "node:child_process";
import { access, mkdtemp, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { timeouts } from "../../test/kit/timeouts.ts";

const run = promisify(execFile);

/**
 * Returns a Python interpreter that has the packages.
 * The first call on a machine installs them with the ordinary `pip`.
 */
export async function installPythonPackages(
  name: string,
  version: string,
  further: readonly string[] = [],
): Promise<string> {
  const folder = join(tmpdir(), `storm-lab-${name}-${version}`);
  const python = join("bin", "python3");
  const isPresent = () =>
    access(join(folder, "installed")).then(
      () => true,
      () => false,
    );
  if (await isPresent()) return join(folder, python);
  const work = await mkdtemp(`${folder}-`);
  try {
    await run("python3", ["-m", "venv", "--without-pip", work], { timeout: timeouts.job });
    const pip = ["-m", "pip", "--python", join(work, python), "install", "--quiet", "--no-compile"];
    const args = [...pip, "--disable-pip-version-check", `${name}==${version}`, ...further];
    await run("python3", args, { timeout: timeouts.job });
    await writeFile(join(work, "installed"), "");
    // The environment's commands contain the path of their folder, so the folder must not move. Two runs may install at
    // the same time; the first to finish wins. A cleanup may have left a dangling link.
    if (!(await isPresent())) await rm(folder, { force: true });
    await symlink(work, folder);
  } catch (error) {
    await rm(work, { recursive: true, force: true });
    if (!(await isPresent())) throw error;
  }
  return join(folder, python);
}
