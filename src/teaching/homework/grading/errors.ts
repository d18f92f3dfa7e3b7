/** The errors that several files of this folder throw. */
import { defineError } from "../../../platform/base/index.ts";

export const gradeFolderError = defineError({
  code: "SL-GRADE-FOLDER",
  meaning: {
    en: "The submissions folder is empty, or the grades folder contains other files.",
    zh: "作业文件夹是空的，或存放成绩的文件夹里有别的文件。",
  },
  hint: {
    en: "Put one folder, zip or jar per student in the submissions folder. Use --to to specify a new folder for the grades.",
    zh: "请在作业文件夹中为每名学生放入一个文件夹、zip 或 jar。用 --to 指定一个新文件夹存放成绩。",
  },
});
