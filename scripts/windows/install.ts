/**
 * Installs the programs for the tests that use Wine, old Storm versions or MySQL. They come from Debian, npm,
 * conda-forge and Maven Central, and are cached in the system's temporary folder.
 */

import { createHash } from "node:crypto";
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runTool } from "../binary/tools.ts";
import { withLock } from "../setup/lock.mjs";

const root = join(import.meta.dirname, "..", "..");
const jdkVersion = "17.0.18";
const powerShellVersion = "7.6.6";
const mavenVersion = "3.9.9";
const pythonVersion = "3.12";
const forWindows = ["--platform", "win-64"];

/** The Windows user name in tests. It contains a space and Chinese characters, to expose bugs in path handling. */
export const windowsUser = "李 雷";

/** Returns the folder with Wine's `root`, a `prefix` to be copied, and the `locales` that Wine reads. */
export function installWine(): string {
  const script = join(import.meta.dirname, "install-wine.sh");
  return installOnce(`wine-${computeDigest(script)}`, (folder) => runTool("sh", [script, folder, windowsUser], folder));
}

/** Returns the `node_modules` that npm installs on Windows. */
export function installWindowsPackages(): string {
  const folder = installOnce(`windows-packages-${computeDigest(join(root, "package-lock.json"))}`, (folder) => {
    for (const name of ["package.json", "package-lock.json"]) copyFileSync(join(root, name), join(folder, name));
    const options = [
      "--ignore-scripts",
      "--include=dev",
      "--include=optional",
      "--no-audit",
      "--no-fund",
      "--no-bin-links",
    ];
    runTool("npm", ["ci", ...options, "--os=win32", "--cpu=x64"], folder);
  });
  return join(folder, "node_modules");
}

/** Returns the folders of a JDK and of Maven for Windows. It needs micromamba and Maven. */
export function installWindowsJava(): { readonly jdk: string; readonly maven: string } {
  const folder = installOnce(`windows-jdk-${jdkVersion}-maven-${mavenVersion}`, (folder) => {
    installCondaPackage(folder, `openjdk=${jdkVersion}`, forWindows);
    const artifact = `-Dartifact=org.apache.maven:apache-maven:${mavenVersion}:tar.gz:bin`;
    runTool("mvn", ["-B", "-q", "dependency:copy", artifact, `-DoutputDirectory=${folder}`], folder);
    runTool("tar", ["-xzf", `apache-maven-${mavenVersion}-bin.tar.gz`], folder);
    // Wine's cmd does not expand the wildcard by which the script finds this jar.
    const script = join(folder, `apache-maven-${mavenVersion}/bin/mvn.cmd`);
    const setJar = 'set CLASSWORLDS_JAR="%MAVEN_HOME%\\boot\\plexus-classworlds-2.8.0.jar"';
    writeFileSync(script, readFileSync(script, "latin1").replace(/^for .*plexus-classworlds.*$/m, setJar), "latin1");
  });
  return { jdk: join(folder, "conda/Library/lib/jvm"), maven: join(folder, `apache-maven-${mavenVersion}`) };
}

/** Returns the folder with `python.exe`. Like that of python.org, it has no `python3`. It needs micromamba. */
export function installWindowsPython(): string {
  const folder = installOnce(`windows-python-${pythonVersion}`, (folder) =>
    installCondaPackage(folder, `python=${pythonVersion}`, forWindows),
  );
  return join(folder, "conda");
}

/** Returns the folder with PowerShell 7 for this system, since Wine has no PowerShell. It needs micromamba. */
export function installPowerShell(): string {
  const folder = installOnce(`powershell-${powerShellVersion}`, (folder) =>
    installCondaPackage(folder, `powershell=${powerShellVersion}`),
  );
  return join(folder, "conda/bin");
}

/** Returns the folder of a JDK 8 for this system, on which Storm 0.x and 1.x run. It needs micromamba. */
export function installJdk8(): string {
  return join(
    installOnce("jdk-8", (folder) => installCondaPackage(folder, "openjdk=8")),
    "conda",
  );
}

/** Returns the folder with the server and the client of MySQL 8 for this system. It needs micromamba. */
export function installMysql8(): string {
  const folder = installOnce("mysql-8.4.2", (folder) => installCondaPackage(folder, "mysql=8.4.2"));
  return join(folder, "conda/bin");
}

/** Returns the path of one jar, without its dependencies. `artifact` is `group:name:version`. It needs Maven. */
export function installJar(artifact: string): string {
  const name = artifact.split(":").slice(1).join("-");
  const folder = installOnce(name, (folder) =>
    runTool("mvn", ["-B", "-q", "dependency:copy", `-Dartifact=${artifact}`, `-DoutputDirectory=${folder}`], folder),
  );
  return join(folder, `${name}.jar`);
}

/** Installs into `conda` in the folder. `spec`: a package of conda-forge with its version. */
function installCondaPackage(folder: string, spec: string, options: readonly string[] = []): void {
  runTool("micromamba", ["create", "-y", "-p", join(folder, "conda"), ...options, "-c", "conda-forge", spec], folder);
}

/** Installs directly into the final folder, because Wine's programs record their own path. */
function installOnce(name: string, fill: (folder: string) => void): string {
  const folder = join(tmpdir(), `storm-lab-${name}`);
  const stamp = join(folder, ".installed");
  withLock(`${folder}.lock`, () => {
    if (existsSync(stamp)) return;
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    fill(folder);
    writeFileSync(stamp, "");
  });
  return folder;
}

function computeDigest(file: string): string {
  return createHash("sha256").update(readFileSync(file)).digest("hex").slice(0, 12);
}
