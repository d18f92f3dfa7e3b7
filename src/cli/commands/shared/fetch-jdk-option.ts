/** The `--fetch-jdk` option, which downloads a missing JDK without prompting. */
import type { OptionSpec } from "../../command.ts";

export const fetchJdkOption = {
  flags: "--fetch-jdk",
  summary: {
    en: "if no suitable JDK is found, install one in ~/.jdks and on the cluster's nodes without asking",
    zh: "未找到合适的 JDK 时，直接安装到本机的 ~/.jdks 和集群各节点，不再询问",
  },
} as const satisfies OptionSpec;
