/** The `--fetch-jdk` option, which downloads a missing JDK without prompting. */
import type { OptionSpec } from "../../command.ts";

export const fetchJdkOption = {
  flags: "--fetch-jdk",
  summary: {
    en: "install a JDK without asking if no suitable one exists: in ~/.jdks, and on the cluster's nodes",
    zh: "如果需要 JDK 而没有合适的，就直接安装，不再询问：装到本机的 ~/.jdks 和集群的各个节点",
  },
} as const satisfies OptionSpec;
