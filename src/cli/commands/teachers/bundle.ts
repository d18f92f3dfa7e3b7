/** `storm-lab bundle export|import FILE` transfers storm-lab as one archive, for classrooms without a network. */
import { defineCommand } from "../../define-command.ts";

export const bundleCommand = defineCommand({
  name: "bundle",
  summary: {
    en: "install storm-lab on offline machines by exporting and importing a bundle",
    zh: "通过导出和导入离线包，在没有网络的机器上安装 storm-lab",
  },
  description: {
    en:
      "A bundle is a .tar file (or a .zip file for Windows) that contains the executable for one system and the " +
      "downloads that you choose. It omits the solutions and hidden inputs of graded labs. On the target machine, " +
      "extract just the executable and use it to import the bundle.",
    zh:
      "离线包是 .tar（Windows 版是 .zip），包含适用于一种系统的可执行文件，以及你选择的下载内容。" +
      "其中不含计分实验的答案和隐藏输入。" +
      "在另一台机器上，只需取出可执行文件，再用它导入离线包。",
  },
  subcommands: [
    defineCommand({
      name: "export",
      summary: { en: "create a bundle", zh: "生成离线包" },
      examples: [
        [
          "bundle export storm-lab.tar",
          { en: "create a bundle for the class, for example on a USB drive", zh: "生成离线包，例如存入 U 盘带给全班" },
        ],
        ["bundle export storm-lab.tar --java", { en: "for a class that uses Java", zh: "适用于使用 Java 的班级" }],
        ["bundle export storm-lab.zip --for win32-x64", { en: "for Windows laptops", zh: "适用于 Windows 笔记本电脑" }],
        [
          "bundle export storm-lab.tar --file cluster.yaml",
          { en: "include Apache Storm if that cluster uses it", zh: "如果该集群使用 Apache Storm，则一并打包" },
        ],
      ],
      args: [
        {
          name: "<file>",
          summary: {
            en: "the archive to create; existing files are not overwritten",
            zh: "输出文件；不会覆盖已有的文件",
          },
          completes: "file",
        },
      ],
      options: [
        {
          flags: "--for <system>",
          summary: {
            en: "the target system (default: this machine's; WSL 2 counts as Linux); a source checkout can build for any of them",
            zh: "目标机器的系统；用源码可以为每一种系统构建。默认与本机相同。WSL 2 属于 Linux",
          },
          choices: ["linux-x64", "linux-arm64", "darwin-arm64", "darwin-x64", "win32-x64"],
        },
        {
          flags: "--java",
          summary: {
            en: "include everything the labs need: Storm, Kafka and Maven plugins, plus a JDK, Redis and MySQL on x64",
            zh: "包含实验所需的全部软件：Storm、Kafka 和 Maven 插件；x64 上还包含 JDK、Redis 和 MySQL",
          },
        },
        {
          flags: "--jdk",
          summary: {
            en: "include JDK 17 for the target machines and their Linux hosts; also works for macOS and ARM64",
            zh: "包含 JDK 17，供目标机器及其 Linux 主机使用，也适用于 macOS 和 ARM64",
          },
        },
        {
          flags: "--file <file>",
          summary: {
            en: "the cluster.yaml for the target machines; the bundle includes the programs that it needs",
            zh: "目标机器上使用的 cluster.yaml；其所需的程序会一并打包",
          },
          completes: "file",
        },
      ],
    }),
    defineCommand({
      name: "import",
      summary: {
        en: "verify a bundle and install its contents",
        zh: "校验离线包，并安装其中的下载内容",
      },
      examples: [
        [
          "bundle import storm-lab.tar",
          { en: "unpack the bundle and print the next steps", zh: "解压离线包并显示后续步骤" },
        ],
        [
          "bundle import storm-lab.tar --into /opt/storm-lab",
          { en: "install once for all accounts on a shared server", zh: "为共用服务器上的所有账户安装一次" },
        ],
      ],
      args: [
        {
          name: "<file>",
          summary: { en: "an archive created by `bundle export`", zh: "`bundle export` 生成的文件" },
          completes: "file",
        },
      ],
      options: [
        {
          flags: "--into <folder>",
          summary: {
            en: "install into this read-only folder, shared by all accounts",
            zh: "安装到这个只读文件夹，所有账户都直接使用，无需复制",
          },
          completes: "file",
        },
      ],
    }),
  ],
});
