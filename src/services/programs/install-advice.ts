/** Explains how to install the servers, with or without root, on systems that have no pinned packages. */
import { quoteTypedArg, shellKind, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isOnPath, type Runtime } from "../../runtime/index.ts";
import type { ServicePrograms } from "../service-definition.ts";
import { getPackagesFolder, prepareUnpackCommand } from "./user-packages.ts";

const installCommands = {
  winget: "winget install",
  "apt-get": "sudo apt-get update && sudo apt-get install",
  dnf: "sudo dnf install",
  brew: "brew install",
};

/** The supported package managers, in order of preference. */
const packageManagers = Object.keys(installCommands) as (keyof typeof installCommands)[];

/** Returns the advice for this machine. It may write the script that the advice names. */
export async function describeInstall(runtime: Runtime, servers: readonly ServicePrograms[]): Promise<Text> {
  const manager = await findFirstProgram(runtime, packageManagers);
  const commands =
    manager === null ? [] : servers.map(({ packages }) => `${installCommands[manager]} ${packages[manager]}`);
  const steps = [...new Set(commands.flatMap((command) => command.split(" && ")))];
  const ways =
    manager === "apt-get"
      ? [
          verbatim(
            await prepareUnpackCommand(
              runtime,
              servers.map(({ packages }) => packages.debs),
            ),
          ),
        ]
      : await Promise.all(servers.map((product) => describeUserInstall(runtime, product)));
  const own = { en: ways.map(({ en }) => en).join("   "), zh: ways.map(({ zh }) => zh).join("   ") };
  if (steps.length === 0) return own;
  // Windows PowerShell has no `&&`.
  const joinSteps = (and: string) => steps.join(manager === "winget" ? `   ${and}   ` : " && ");
  return {
    en: `${joinSteps("and")}\nor, without administrator rights: ${own.en}`,
    zh: `${joinSteps("以及")}\n没有管理员权限时：${own.zh}`,
  };
}

/** Explains how to install without root. conda-forge does not have these servers for Windows. */
async function describeUserInstall(
  runtime: Runtime,
  { packages, packageSet, downloadPage }: ServicePrograms,
): Promise<Text> {
  if (packages.conda === undefined || shellKind === "windows") return describeUnpacking(downloadPage);
  const conda = await findFirstProgram(runtime, ["conda", "mamba", "micromamba"]);
  const folder = quoteTypedArg(`${getPackagesFolder()}/${packageSet}`);
  const command = `${conda ?? "conda"} create -y -p ${folder} --override-channels -c conda-forge ${packages.conda}`;
  if (conda !== null) return verbatim(command);
  return { en: `install Miniforge, then run: ${command}`, zh: `安装 Miniforge，然后运行：${command}` };
}

function describeUnpacking(page: string): Text {
  const folder = getPackagesFolder();
  return { en: `unpack the archive from ${page} into ${folder}`, zh: `把 ${page} 上的压缩包解压到 ${folder}` };
}

async function findFirstProgram<Name extends string>(
  runtime: Runtime,
  programs: readonly Name[],
): Promise<Name | null> {
  for (const program of programs) if (await isOnPath(runtime, program)) return program;
  return null;
}
