/** Takes the codes of the findings from the doctor's texts, so that `explain` knows them. */
import type { ErrorCodes } from "../../src/platform/base/index.ts";
import { doctorTexts } from "./texts/index.ts";

export const doctorErrorCodes: ErrorCodes = {
  ...Object.fromEntries(
    Object.entries(doctorTexts).map(([code, { why, hint }]) => [
      code,
      {
        meaning: `The doctor has found this: ${why.en}.`,
        hint: `${hint.en}.`,
        zh: { meaning: `${why.zh}。`, hint: `${hint.zh}。` },
      },
    ]),
  ),
  "SL-DOCTOR-NO-PROGRAM": {
    meaning: "The doctor was given a component's script, and cannot tell which program runs it.",
    hint: "Name it: storm-lab doctor multilang split.py -- python3.",
    zh: {
      meaning: "doctor 无法判断该用哪个程序运行这个组件脚本。",
      hint: "指定程序：storm-lab doctor multilang split.py -- python3。",
    },
  },
  "SL-DOCTOR-NO-FILE": {
    meaning: "The doctor was given a file or a folder, and found no zoo.cfg and no storm.yaml there.",
    hint: "Name the file, or the folder that holds it: storm-lab doctor conf/zoo.cfg.",
    zh: {
      meaning: "doctor 在指定的位置没有找到 zoo.cfg 或 storm.yaml。",
      hint: "指定文件，或包含它的文件夹：storm-lab doctor conf/zoo.cfg。",
    },
  },
};
