/** Explains how to install a JDK by hand, for a user who does not let storm-lab download one. */
import { shellKind } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Runtime } from "../../runtime/index.ts";

/** Returns instructions that put the JDK where storm-lab searches, so that no environment variable is needed. */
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
    en: "storm-lab will find it there, and you can keep your existing Java",
    zh: "storm-lab 会自动找到该 JDK，原有的 Java 可以保留",
  };
  return { en: `${byHand.en}; ${found.en}`, zh: `${byHand.zh}；${found.zh}` };
}
