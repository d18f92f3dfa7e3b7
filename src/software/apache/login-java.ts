/** Remembers which Java a login shell finds, because a slow profile would otherwise delay every command. */
import { createHash } from "node:crypto";
import { getErrorMessage } from "../../platform/base/index.ts";
import { listFolderIfExists, type Runtime, readTextIfExists } from "../../runtime/index.ts";

export interface LoginJavaRecord {
  /** The path of `java`, or "" if a login shell found none. Null means that a login shell must be asked. */
  readonly known: string | null;
  /** Records the answer of a login shell. Never rejects. */
  save(java: string): Promise<void>;
}

/** The files that a login shell reads, and those that they usually include. Source: bash(1), INVOCATION. */
const systemProfiles = ["/etc/profile", "/etc/environment", "/etc/bashrc", "/etc/bash.bashrc"];
const userProfiles = [".bash_profile", ".bash_login", ".profile", ".bashrc"];
const none: LoginJavaRecord = { known: null, save: async () => {} };

/** The record is valid until its Java is gone, or until PATH, JAVA_HOME or a profile changes. Never rejects. */
export async function readLoginJava(runtime: Runtime): Promise<LoginJavaRecord> {
  const { fs, processes, log } = runtime;
  const { HOME: home, PATH: path, JAVA_HOME: javaHome, STORM_LAB_HOME: labHome } = processes.environment;
  // Best effort: the record only saves time, and a sandbox may refuse any of these files.
  const logFailure = (error: unknown) => log.debug(`Could not save the location of Java: ${getErrorMessage(error)}`);
  try {
    const folder = `${labHome || `${home}/.storm-lab`}/java`;
    // Create nothing on a machine that has never run a Java program.
    if ((await fs.stat(folder)) === null) return none;
    const profiles = [
      ...systemProfiles,
      ...(await listFolderIfExists(fs, "/etc/profile.d")).map((name) => `/etc/profile.d/${name}`),
      ...userProfiles.map((name) => `${home}/${name}`),
    ];
    const times = await Promise.all(profiles.map(async (profile) => [profile, (await fs.stat(profile))?.modifiedMs]));
    const key = createHash("sha256")
      .update(JSON.stringify([path, javaHome, times]))
      .digest("hex");
    const file = `${folder}/login-java`;
    // The key comes last, so that an incomplete file is never valid.
    const [java = "", storedKey] = ((await readTextIfExists(fs, file)) ?? "").split("\n");
    const isValid = storedKey === key && (java === "" || (await fs.stat(java)) !== null);
    return {
      known: isValid ? java : null,
      save: (found) => fs.writeFile(file, Buffer.from(`${found}\n${key}\n`)).catch(logFailure),
    };
  } catch (error) {
    logFailure(error);
    return none;
  }
}
