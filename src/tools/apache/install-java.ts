/** Says how to get a JDK on this machine. */
import { shellKind } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isOnPath, type Runtime } from "../../runtime/index.ts";

/** The first package manager that a machine has counts. Homebrew and conda need no root. */
const installers: readonly (readonly [program: string, formatCommand: (version: number) => string])[] = [
  ["winget", (version) => `winget install EclipseAdoptium.Temurin.${version}.JDK`],
  ["apt-get", (version) => `sudo apt-get update && sudo apt-get install openjdk-${version}-jdk-headless`],
  ["dnf", (version) => `sudo dnf install java-${version}-openjdk-devel`],
  ["zypper", (version) => `sudo zypper install java-${version}-openjdk-devel`],
  ["pacman", (version) => `sudo pacman -S jdk${version}-openjdk`],
  ["brew", (version) => `brew install openjdk@${version}`],
  ["conda", (version) => `conda create -n jdk${version} -c conda-forge openjdk=${version}`],
];

/** Returns the command for a package manager such as `apt-get`. Undefined means that it is not known. */
export function formatJdkInstall(manager: string, version: number): string | undefined {
  return installers.find(([program]) => program === manager)?.[1](version);
}

/** Each way puts the JDK where storm-lab looks for one, so the user sets no variable. */
export async function describeJdkInstall(runtime: Runtime, version: number): Promise<Text> {
  const isMac = (await runtime.fs.stat("/Library/Java")) !== null;
  const page = `https://adoptium.net/temurin/releases/?version=${version}`;
  const [system, folder] =
    shellKind === "windows" ? ["Windows", `${runtime.processes.environment.HOME}/.jdks`] : ["Linux", "~/.jdks"];
  const byHand = isMac
    ? { en: `install the .pkg from ${page}`, zh: `安装 ${page} 上的 .pkg` }
    : {
        en: `unpack the JDK for ${system} from ${page} into ${folder}`,
        zh: `把 ${page} 上 ${system} 版的 JDK 解压到 ${folder}`,
      };
  const found = {
    en: "storm-lab finds it there, and your other Java can stay",
    zh: "storm-lab 会自己找到它，原有的 Java 可以保留",
  };
  for (const [program, formatCommand] of installers) {
    if ((shellKind === "windows" && program === "conda") || !(await isOnPath(runtime, program))) continue;
    const command = formatCommand(version);
    return { en: `${command}   or ${byHand.en}; ${found.en}`, zh: `${command}   或者${byHand.zh}；${found.zh}` };
  }
  return { en: `${byHand.en}; ${found.en}`, zh: `${byHand.zh}；${found.zh}` };
}
