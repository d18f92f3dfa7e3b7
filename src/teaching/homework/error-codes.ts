/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const homeworkErrorCodes: ErrorCodes = {
  "SL-LAB-DEFINITION": {
    meaning: "A lab's folder lacks a file, or one of its files has a mistake.",
    hint: "Correct the file that the error names. `storm-lab new lab example` writes a lab to compare with.",
    zh: {
      meaning: "实验的文件夹缺少文件，或某个文件有错。",
      hint: "改正错误里提到的文件。storm-lab new lab example 会生成一个可以对照的实验。",
    },
  },
  "SL-LAB-FILES": {
    meaning:
      "The files of a lab or a submission cannot be read: they are too many or too large, or their zip is damaged.",
    hint: "Remove the files that are not needed, and make the zip again.",
    zh: {
      meaning: "无法读取实验或作业的文件：文件太多、太大，或 zip 已损坏。",
      hint: "删掉不需要的文件，重新打包成 zip。",
    },
  },
  "SL-GRADE-SOLUTION": {
    meaning: "The lab's own solution fails, so storm-lab does not know the right result.",
    hint: "`storm-lab lab verify DIR` shows what is wrong with it.",
    zh: {
      meaning: "实验自己的答案没有通过，所以无法得知正确结果。",
      hint: "storm-lab lab verify DIR 会显示问题所在。",
    },
  },
  "SL-GRADE-SANDBOX": {
    meaning: "This machine cannot keep submissions away from your files and from the network.",
    hint: "Grade on Linux or in a virtual machine. --no-sandbox runs the submissions with your own rights.",
    zh: {
      meaning: "本机无法把学生的作业同你的文件和网络隔开。",
      hint: "请在 Linux 或虚拟机里评分。--no-sandbox 会以你自己的权限运行作业。",
    },
  },
  "SL-GRADE-FOLDER": {
    meaning: "The folder of submissions is empty, or the folder for the grades holds other files.",
    hint: "Put one folder, zip or jar for each student into the first. Name a new folder for the grades with --to.",
    zh: {
      meaning: "作业文件夹是空的，或存放成绩的文件夹里有别的文件。",
      hint: "每名学生在作业文件夹里放一个文件夹、zip 或 jar。用 --to 为成绩指定一个新文件夹。",
    },
  },
};
