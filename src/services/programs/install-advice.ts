/** Says how to install Redis and MariaDB, with root and without, on systems that have no pinned packages. */
import { quoteTypedArg, shellKind, verbatim } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { isOnPath, type Runtime } from "../../runtime/index.ts";
import { getPackagesFolder, prepareUnpackCommand } from "./user-packages.ts";

type ServerProduct = "Redis" | "MariaDB";

/**
 * Debian's packages `-core` start no server of their own. winget's `Redis.Redis` is version 3.0, and states need 6.0.
 */
const installers: Readonly<Record<string, Readonly<Record<ServerProduct, string>>>> = {
  winget: { Redis: "winget install taizod1024.redis-windows-fork", MariaDB: "winget install MariaDB.Server" },
  "apt-get": {
    Redis: "sudo apt-get update && sudo apt-get install redis-server",
    MariaDB: "sudo apt-get update && sudo apt-get install mariadb-server-core mariadb-client-core",
  },
  dnf: { Redis: "sudo dnf install redis", MariaDB: "sudo dnf install mariadb-server" },
  brew: { Redis: "brew install redis", MariaDB: "brew install mariadb" },
};

/** The first one that a machine has counts. */
const packageManagers = Object.keys(installers);

const debianPackages = { Redis: "redis-server redis-tools", MariaDB: "mariadb-server-core mariadb-client-core" };

/** Returns the advice for this machine. It may write the script that the advice names. */
export async function describeInstall(runtime: Runtime, servers: readonly ServerProduct[]): Promise<Text> {
  const manager = await findFirstProgram(runtime, packageManagers);
  const steps = [...new Set(servers.flatMap((server) => installers[manager ?? ""]?.[server].split(" && ") ?? []))];
  const ways =
    manager === "apt-get"
      ? [
          verbatim(
            await prepareUnpackCommand(
              runtime,
              servers.map((product) => debianPackages[product]),
            ),
          ),
        ]
      : await Promise.all(servers.map((product) => describeUserInstall(runtime, product)));
  const own = { en: ways.map(({ en }) => en).join("   "), zh: ways.map(({ zh }) => zh).join("   ") };
  if (steps.length === 0) return own;
  // Windows PowerShell has no `&&`.
  const joinSteps = (and: string) => steps.join(manager === "winget" ? `   ${and}   ` : " && ");
  return {
    en: `${joinSteps("and")}   Or, without an administrator: ${own.en}`,
    zh: `${joinSteps("以及")}   或者，不用管理员权限：${own.zh}`,
  };
}

/** conda-forge has no server of MariaDB, and no Redis for Windows. */
async function describeUserInstall(runtime: Runtime, product: ServerProduct): Promise<Text> {
  if (product === "MariaDB") return describeUnpacking("https://mariadb.org/download/");
  if (shellKind === "windows") return describeUnpacking("https://github.com/redis-windows/redis-windows/releases");
  const conda = await findFirstProgram(runtime, ["conda", "mamba", "micromamba"]);
  const folder = quoteTypedArg(`${getPackagesFolder()}/redis`);
  const command = `${conda ?? "conda"} create -y -p ${folder} --override-channels -c conda-forge redis-server`;
  if (conda !== null) return verbatim(command);
  return { en: `install Miniforge, and then: ${command}`, zh: `安装 Miniforge，然后运行：${command}` };
}

function describeUnpacking(page: string): Text {
  const folder = getPackagesFolder();
  return { en: `unpack the archive from ${page} into ${folder}`, zh: `把 ${page} 上的压缩包解压到 ${folder}` };
}

async function findFirstProgram(runtime: Runtime, programs: readonly string[]): Promise<string | null> {
  for (const program of programs) if (await isOnPath(runtime, program)) return program;
  return null;
}
