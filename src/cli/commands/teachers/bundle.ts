/** `storm-lab bundle export|import FILE` transfers storm-lab as one archive, for classrooms without a network. */
import { defineCommand } from "../../define-command.ts";

export const bundleCommand = defineCommand({
  name: "bundle",
  summary: {
    en: "transfer storm-lab to machines without a network: export writes one archive, import unpacks it",
    zh: "把程序带到没有网络的机器上：export 生成离线包，import 解压它",
  },
  description: {
    en:
      "A bundle is a .tar, or a .zip for Windows, with the executable for one system and the downloads that you choose. " +
      "It omits the solutions and hidden inputs of graded labs. " +
      "On the other machine, extract only the executable, and let it import the bundle.",
    zh:
      "离线包是 .tar（Windows 版是 .zip），包含适用于一种系统的可执行文件，以及你选择的下载内容。" +
      "其中不含计分实验的答案和隐藏输入。" +
      "在另一台机器上，只需取出可执行文件，再用它导入离线包。",
  },
  subcommands: [
    defineCommand({
      name: "export",
      summary: { en: "write the archive", zh: "生成离线包" },
      examples: [
        ["bundle export storm-lab.tar", { en: "for the class, such as on a USB drive", zh: "写到 U 盘，带给全班" }],
        ["bundle export storm-lab.tar --java", { en: "for a class that writes Java", zh: "给用 Java 的班级" }],
        [
          "bundle export storm-lab.zip --for win32-x64",
          { en: "for laptops with Windows", zh: "给 Windows 笔记本电脑" },
        ],
        [
          "bundle export storm-lab.tar --file cluster.yaml",
          { en: "with Apache Storm, if that cluster runs it", zh: "如果那个集群使用 Apache Storm，就把它也带上" },
        ],
      ],
      args: [
        {
          name: "<file>",
          summary: {
            en: "the archive to write; an existing file is not overwritten",
            zh: "写到哪里；已有的文件不会被覆盖",
          },
          completes: "file",
        },
      ],
      options: [
        {
          flags: "--for <system>",
          summary: {
            en: "the target system; a clone can build for each. Default: this machine's. WSL 2 is Linux",
            zh: "目标机器的系统；用源码可以为每一种系统构建。默认与本机相同。WSL 2 属于 Linux",
          },
          choices: ["linux-x64", "linux-arm64", "darwin-arm64", "darwin-x64", "win32-x64"],
        },
        {
          flags: "--java",
          summary: {
            en: "include all that the labs need: Storm, Kafka and Maven's plugins; on x64 also a JDK, Redis and MySQL",
            zh: "带上实验需要的一切：Storm、Kafka 和 Maven 的插件；x64 上还有 JDK、Redis 和 MySQL",
          },
        },
        {
          flags: "--jdk",
          summary: {
            en: "include JDK 17 for the target machines and their Linux hosts, also for macOS and ARM64",
            zh: "带上 JDK 17，供目标机器和它们的 Linux 主机使用，也适用于 macOS 和 ARM64",
          },
        },
        {
          flags: "--file <file>",
          summary: {
            en: "the cluster.yaml for the target machines; the bundle includes the programs that it needs",
            zh: "要在目标机器上使用的 cluster.yaml：它用到的程序会一起带上",
          },
          completes: "file",
        },
      ],
      run: async (context, input): Promise<void> => (await import("./bundle-run.ts")).runExport(context, input),
    }),
    defineCommand({
      name: "import",
      summary: {
        en: "check a bundle, and install its downloads",
        zh: "校验离线包，并安装其中的下载内容",
      },
      examples: [
        ["bundle import storm-lab.tar", { en: "unpack it, and print the next steps", zh: "解包，并显示接下来怎么做" }],
        [
          "bundle import storm-lab.tar --into /opt/storm-lab",
          { en: "once for all accounts of a shared server", zh: "为共用服务器上的所有账户安装一次" },
        ],
      ],
      args: [
        {
          name: "<file>",
          summary: { en: "an archive from bundle export", zh: "export 写出的文件" },
          completes: "file",
        },
      ],
      options: [
        {
          flags: "--into <folder>",
          summary: {
            en: "install into this read-only folder, which all accounts use without copying it",
            zh: "安装到这个只读文件夹，所有账户都直接使用，无需复制",
          },
          completes: "file",
        },
      ],
      run: async (context, input): Promise<void> => (await import("./bundle-run.ts")).runImport(context, input),
    }),
  ],
});
