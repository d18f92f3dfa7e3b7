/** The codes of this module's errors. */
import type { ErrorCodes } from "../../platform/base/index.ts";

export const classErrorCodes: ErrorCodes = {
  "SL-CLASS-WORD": {
    meaning: "You typed a wrong join code: a letter is wrong, missing or out of order.",
    hint: "Look again at the teacher's screen. An address such as 192.168.1.20:7800 works too.",
    zh: {
      meaning: "输入的不是课堂口令：有字母写错、漏掉或换了位置。",
      hint: "再看一遍老师的屏幕。也可以写地址，例如 192.168.1.20:7800。",
    },
  },
  "SL-CLASS-AWAY": {
    meaning: "The teacher's machine does not answer. What you do in the labs is kept, and sent once it does.",
    hint: "Ask the teacher whether `storm-lab class serve` runs, and whether both machines are in the same network.",
    zh: {
      meaning: "老师的电脑没有应答。你的实验进度已保存，等它应答后会补发。",
      hint: "问问老师 storm-lab class serve 是否在运行，两台电脑是否在同一个网络。",
    },
  },
  "SL-CLASS-REFUSED": {
    meaning: "The class refused the request: the name is taken, the class is full, or it does not know you.",
    hint: "storm-lab class join CODE --name ANOTHER",
    zh: {
      meaning: "课堂拒绝了请求：名字已被占用、人数已满，或课堂里没有你的记录。",
      hint: "storm-lab class join CODE --name ANOTHER",
    },
  },
  "SL-CLASS-LAB": {
    meaning: "The class hands out no lab, the lab is too large, or it has changed on its way.",
    hint: "The teacher runs `storm-lab class serve --lab DIR`. Then the student runs `storm-lab class fetch` again.",
    zh: {
      meaning: "课堂没有分发实验、实验太大，或实验在传输中变了。",
      hint: "老师运行 storm-lab class serve --lab DIR，然后学生再运行一次 storm-lab class fetch。",
    },
  },
  "SL-CLASS-NONE": {
    meaning: "The command needs a class, but this machine neither serves one nor has joined one.",
    hint: "Teachers: storm-lab class serve. Students: storm-lab class join CODE.",
    zh: {
      meaning: "这条命令需要一个课堂，但本机既没有开放课堂，也没有加入课堂。",
      hint: "老师：storm-lab class serve。学生：storm-lab class join CODE。",
    },
  },
  "SL-CLASS-PORT": {
    meaning: "class serve cannot listen on the port that the students connect to.",
    hint: "End the other class serve or program, or give --port; students then join again with the new join code.",
    zh: {
      meaning: "class serve 无法在学生连接的端口上监听。",
      hint: "结束另一个 class serve 或占用端口的程序，或用 --port 换一个端口，学生再用新口令加入。",
    },
  },
};
