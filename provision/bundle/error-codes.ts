/** The error codes of bundles. */
import type { ErrorCodes } from "../../src/platform/base/index.ts";

export const bundleErrorCodes: ErrorCodes = {
  "SL-BUNDLE-DAMAGED": {
    meaning:
      "A bundle was cut off or changed on its way, holds something that export does not write, or cannot be read.",
    hint: "Copy it once more, and compare the sizes.",
    zh: {
      meaning: "离线包无法读取、在传输中被截断或改动，或含有不是 export 写入的内容。",
      hint: "重新复制一次，并比较文件大小。",
    },
  },
  "SL-BUNDLE-EXISTS": {
    meaning: "The file or folder for a bundle exists already.",
    hint: "Name another path, or move away what is there.",
    zh: { meaning: "离线包的目标文件或目标文件夹已经存在。", hint: "换一个位置，或移走那里的东西。" },
  },
  "SL-BUNDLE-INCOMPLETE": {
    meaning:
      "A package or a built file that the program needs is not installed here, so a bundle of it would not work.",
    hint: "Run npm ci, then npm run build.",
    zh: {
      meaning: "本机缺少程序依赖的包或构建产物，这样生成的离线包无法使用。",
      hint: "先运行 npm ci，再运行 npm run build。",
    },
  },
  "SL-BUNDLE-NEEDLESS": {
    meaning: "The single executable needs no bundle: it is one file that needs nothing else.",
    hint: "Copy the file.",
    zh: {
      meaning: "单文件版的 storm-lab 不依赖其他文件，不需要再打包。",
      hint: "直接复制这个文件。",
    },
  },
};
