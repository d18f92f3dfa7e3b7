/** Refuses the kinds of clusters that this machine's system cannot run. This code is pure. */
import { defineError, exitCodes } from "../../src/platform/base/index.ts";
import type { ClusterSpec } from "../cluster/cluster-spec.ts";
import { getTraits } from "../cluster/target-traits.ts";

/** Throws SL-CLUSTER-SYSTEM if the cluster cannot run on `platform`, such as `win32`. */
export function requireSupportedSystem(spec: ClusterSpec, platform: string): void {
  if (getTraits(spec).sharesMachine && spec.engine === "apache-storm" && platform === "win32") throw systemError();
}

const systemError = defineError({
  code: "SL-CLUSTER-SYSTEM",
  meaning: {
    en: "This kind of cluster cannot run on this system. Apache's daemons do not run on Windows.",
    zh: "这种集群不能在本系统上运行。Apache 的守护进程不能在 Windows 上运行。",
  },
  hint: {
    en: "Use target: processes with engine: storm-lab, containers, or hosts over SSH. Alternatively, run storm-lab in WSL 2 or on Linux.",
    zh: "改用 target: processes 和 engine: storm-lab，或使用容器，或通过 SSH 使用主机；也可以在 WSL 2 或其他 Linux 里运行 storm-lab。",
  },
  exitCode: exitCodes.preflight,
  describe: () => ({
    what: { en: "engine: apache-storm is not supported on Windows", zh: "engine: apache-storm 不能在 Windows 上使用" },
    why: {
      en: "Apache's daemons need symbolic links, which only an administrator can create on Windows",
      zh: "Apache 的守护进程需要符号链接，而在 Windows 上只有管理员能创建",
    },
    hint: {
      en: "set engine: storm-lab in cluster.yaml, or run storm-lab in WSL 2",
      zh: "请在 cluster.yaml 中设置 engine: storm-lab，或在 WSL 2 中运行 storm-lab",
    },
  }),
});
