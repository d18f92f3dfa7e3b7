/** The `--fetch-jdk` option, which downloads a missing JDK without prompting. */
import type { OptionSpec } from "../command.ts";

export const fetchJdkOption = {
  flags: "--fetch-jdk",
  summary: {
    en: "if a JDK is needed and none fits, install one without asking: in ~/.jdks, and on the cluster's nodes",
    zh: "如果需要 JDK 而没有合适的，就直接安装，不再询问：装到本机的 ~/.jdks 和集群的各个节点",
  },
} as const satisfies OptionSpec;
