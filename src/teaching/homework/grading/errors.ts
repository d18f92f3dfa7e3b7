/** The errors that several files of this folder throw. */
import { defineError } from "../../../platform/base/index.ts";

export const gradeFolderError = defineError({
  code: "SL-GRADE-FOLDER",
  meaning: {
    en: "The folder of submissions is empty, or the folder for the grades holds other files.",
    zh: "作业文件夹是空的，或存放成绩的文件夹里有别的文件。",
  },
  hint: {
    en: "Put one folder, zip or jar for each student into the first. Name a new folder for the grades with --to.",
    zh: "每名学生在作业文件夹里放一个文件夹、zip 或 jar。用 --to 为成绩指定一个新文件夹。",
  },
});
