/** Refuses the kinds of clusters that this machine's system cannot run. This code is pure. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { getTraits } from "../cluster/target-traits.ts";

/** `platform`: as Node names it. Throws SL-CLUSTER-SYSTEM. */
export function requireSupportedSystem(spec: ClusterSpec, platform: string): void {
  const { createsMachines, sharesMachine } = getTraits(spec);
  if (createsMachines && platform !== "linux")
    throw systemError(platform, "target: containers", "target: processes", {
      en: "storm-lab builds the containers from the files of a Linux machine",
      zh: "storm-lab 用 Linux 机器上的文件来构建容器",
    });
  if (sharesMachine && spec.engine === "apache-storm" && platform === "win32")
    throw systemError(platform, "engine: apache-storm", "engine: storm-lab", {
      en: "Apache's daemons need symbolic links, which only an administrator can make there",
      zh: "Apache 的守护进程需要符号链接，而在 Windows 上只有管理员能创建",
    });
}

const systemError = defineError({
  code: "SL-CLUSTER-SYSTEM",
  meaning: {
    en: "This kind of cluster cannot run on this system. Containers need Linux, and Apache's daemons do not run on Windows.",
    zh: "这种集群不能在本系统上运行。容器需要 Linux，Apache 的守护进程不能在 Windows 上运行。",
  },
  hint: {
    en: "Use target: processes with engine: storm-lab, or hosts over SSH. Or run storm-lab in WSL 2 or another Linux.",
    zh: "改用 target: processes 和 engine: storm-lab，或通过 SSH 使用主机；也可以在 WSL 2 或其他 Linux 里运行 storm-lab。",
  },
  exitCode: exitCodes.preflight,
  describe: (platform: string, setting: string, instead: string, why: Text) => {
    const [system, linux] =
      platform === "win32"
        ? ["Windows", { en: "WSL 2", zh: "WSL 2" }]
        : ["macOS", { en: "a Linux VM", zh: "Linux 虚拟机" }];
    return {
      what: { en: `${setting} does not work on ${system}`, zh: `${setting} 不能在 ${system} 上使用` },
      why,
      hint: {
        en: `write ${instead} in cluster.yaml, or run storm-lab in ${linux.en}`,
        zh: `在 cluster.yaml 里改写成 ${instead}，或在 ${linux.zh} 里运行 storm-lab`,
      },
    };
  },
});
