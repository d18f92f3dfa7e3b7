/**
 * Explains the errors of code that cannot call `defineError`: the launcher, and the files that a lab gives to students.
 */

export const externalErrors = [
  {
    code: "SL-NODE-TOO-OLD",
    meaning: {
      en:
        "storm-lab needs Node 24 or newer. Under Node 20 or newer it uses the Node 24 that npm installs beside it on Linux (glibc) " +
        "and macOS. That Node is missing: optional packages were left out, or there is none for this platform.",
      zh:
        "storm-lab 可以由 Node 20 及以上启动，但要在 Node 24 或更新的版本上运行；在 Linux（glibc）和 macOS 上 npm 会把它一起装上。" +
        "现在找不到它：安装时跳过了可选依赖，或没有适合本平台的包。",
    },
    hint: {
      en: "Install again with npm ci --include=optional, or install Node 24 or newer.",
      zh: "用 npm ci --include=optional 重新安装，或自行安装 Node 24 或更新的版本。",
    },
  },
  {
    code: "SL-NOT-BUILT",
    meaning: {
      en: "The program in dist/ has not been built in this checkout.",
      zh: "这份源码还没有构建，dist/ 里没有程序。",
    },
    hint: {
      en: "npm run build, or npm start, which builds by itself.",
      zh: "npm run build，或 npm start（会自动构建）。",
    },
  },
  {
    code: "SL-BUILD-FAILED",
    meaning: {
      en: "The sources could not be bundled into dist/; the file and line are shown above the error.",
      zh: "源码没能打包到 dist/；出错的位置写在错误上方。",
    },
    hint: { en: "Repair the named source, then npm run build.", zh: "改正出错的源文件，再运行 npm run build。" },
  },
  {
    code: "SL-EXECUTABLE-SYSTEM",
    meaning: {
      en:
        "The single executable needs Linux 3.2 or newer, on the processor that it was built for. " +
        "If its libraries could not be downloaded during the build, it also needs glibc 2.28 and libstdc++.",
      zh: "单文件版的 storm-lab 需要 Linux 3.2 或更新版本，处理器也要相符。如果构建时没能下载它的库，还需要 glibc 2.28 和 libstdc++。",
    },
    hint: {
      en: "Use CentOS 7 or a newer system, and a file that was built with its libraries.",
      zh: "使用 CentOS 7 或更新的系统，以及构建时带上了库的文件。",
    },
  },
  {
    code: "SL-FILE-PIPE",
    meaning: {
      en: "The path is a pipe or a device, which cannot be read twice.",
      zh: "这个路径是管道或设备，不能读两遍。",
    },
    hint: { en: "Write its contents to a file first.", zh: "先把内容写到一个文件里。" },
  },
  {
    code: "SL-INPUT-UTF8",
    meaning: {
      en: "A text has bytes that are not valid UTF-8. They were replaced with U+FFFD, and the run continues.",
      zh: "文本里有不是 UTF-8 的字节，它们已被替换为 U+FFFD；运行会继续。",
    },
    hint: {
      en: "Convert the text, for example with iconv -f GB18030 -t UTF-8.",
      zh: "转换文本的编码，例如 iconv -f GB18030 -t UTF-8。",
    },
  },
];
