/** The codes of this module's errors. */
import type { ErrorCodes } from "../platform/base/index.ts";

export const toolsErrorCodes: ErrorCodes = {
  "SL-APACHE-ARCHIVE": {
    meaning:
      "The Apache archive that cluster.yaml names is missing, is incomplete, or does not match its checksum or signature.",
    hint: "Get it again from Apache's download page, with its .sha512 and .asc.",
    zh: {
      meaning: "cluster.yaml 里写的 Apache 压缩包不存在、不完整，或校验和、签名不对。",
      hint: "从 Apache 的下载页重新下载压缩包，以及它的 .sha512 和 .asc。",
    },
  },
  "SL-APACHE-HOME": {
    meaning: "The folder that cluster.yaml names holds none of Apache's programs.",
    hint: "Name a version, an archive, or the folder of an unpacked archive. That folder must contain lib/.",
    zh: {
      meaning: "cluster.yaml 指定的文件夹里没有 Apache 的程序。",
      hint: "改成版本号、压缩包，或解压后的文件夹（里面有 lib）。",
    },
  },
  "SL-APACHE-MAVEN": {
    meaning: "Apache's programs could not be downloaded from Maven Central.",
    hint: "Check the network and the mirror in ~/.m2/settings.xml, or name an archive under apache: in cluster.yaml.",
    zh: {
      meaning: "无法从 Maven Central 获取 Apache 的程序。",
      hint: "检查网络和 ~/.m2/settings.xml 里的镜像；或在 cluster.yaml 的 apache: 下写压缩包的路径。",
    },
  },
  "SL-JAR-ARTIFACTS": {
    meaning: "Maven could not get the artifacts that a jar needs beside its own classes.",
    hint: "Check the names in --artifacts, and the network. Set mirrors, proxies and passwords in ~/.m2/settings.xml.",
    zh: {
      meaning: "Maven 无法下载这个 jar 依赖的 artifact。",
      hint: "改正 --artifacts 的内容，并检查网络；镜像、代理和密码写在 ~/.m2/settings.xml。",
    },
  },
  "SL-HOST-EXECUTABLE": {
    meaning: "Hosts need storm-lab as a single executable, and this storm-lab is not one.",
    hint: "Make it with npm run build:binary, or name it in STORM_LAB_EXECUTABLE.",
    zh: {
      meaning: "部署到主机需要单文件版的 storm-lab，当前运行的不是单文件版。",
      hint: "用 npm run build:binary 生成，或用 STORM_LAB_EXECUTABLE 指明。",
    },
  },
  "SL-MAVEN-FILE": {
    meaning: "A settings.xml or a pom.xml has a mistake, for which Maven refuses it, too.",
    hint: "Correct the line that the error names. Each tag needs its end tag, and & is written as &amp;.",
    zh: {
      meaning: "settings.xml 或 pom.xml 有错误，Maven 也会因此拒绝它。",
      hint: "改正错误信息指出的那一行。每个标签都要有结束标签，& 要写成 &amp;。",
    },
  },
};
