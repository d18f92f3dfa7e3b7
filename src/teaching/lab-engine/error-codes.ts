/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const labErrorCodes: ErrorCodes = {
  "SL-LAB-NEEDS": {
    meaning:
      "A lab lacks what it needs: supervisors, free slots, a UI that answers checks, a program, or another operating system.",
    hint: "Free some slots with `storm-lab kill TOPOLOGY`, or start the lab with --cluster NAME on another cluster.",
    zh: {
      meaning: "缺少实验需要的东西：supervisor、空闲的 slot、能回答检查的 UI、某个程序，或合适的操作系统。",
      hint: "用 storm-lab kill TOPOLOGY 腾出 slot，或用 --cluster 名字 在另一个集群上开始实验。",
    },
  },
  "SL-LAB-FOLDER": {
    meaning: "The folder for a lab's files is not empty.",
    hint: "Name another folder with --folder, or move what is there.",
    zh: { meaning: "存放实验文件的文件夹不是空的。", hint: "用 --folder 换一个文件夹，或移走那里的东西。" },
  },
  "SL-LAB-UNKNOWN": {
    meaning: "There is no lab with this number or name.",
    hint: "`storm-lab lab list` shows all labs.",
    zh: { meaning: "没有这个编号或名字的实验。", hint: "storm-lab lab list 列出所有实验。" },
  },
  "SL-LAB-NONE": {
    meaning: "The command needs a lab that is under way, and you have not started one.",
    hint: "storm-lab lab start 1",
    zh: { meaning: "这条命令需要一个正在进行的实验，但你还没有开始任何实验。", hint: "storm-lab lab start 1" },
  },
  "SL-LAB-ANSWER": {
    meaning: "Your prediction is not one of the choices, or this step asks for none.",
    hint: "`storm-lab lab show` prints the step and its choices.",
    zh: {
      meaning: "给出的预测不是可选项之一，或这一步不需要预测。",
      hint: "storm-lab lab show 显示这一步和它的选项。",
    },
  },
  "SL-LAB-VERIFY": {
    meaning: "A command in a lab's proof has failed during lab verify.",
    hint: "For the lab's author: correct the proof in lab.ts.",
    zh: {
      meaning: "运行 lab verify 时，实验的 proof 里有一条命令失败了。",
      hint: "实验的作者请改正 lab.ts 里的 proof。",
    },
  },
  "SL-LAB-SOLUTION": {
    meaning: "You asked for the solution, but the step is not done yet, or your teacher has kept the solution.",
    hint: "Try `storm-lab lab hint` first. `storm-lab lab solution --anyway` shows the solution now.",
    zh: {
      meaning: "这一步还没有完成，或者答案在老师那里，所以不显示答案。",
      hint: "先试试 storm-lab lab hint；storm-lab lab solution --anyway 可以直接看答案。",
    },
  },
};
