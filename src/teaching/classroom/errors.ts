/** The errors of a student's requests to the class. */
import { defineError, exitCodes, suggest, suggestCommand } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ClassAddress } from "./join-code.ts";
import type { RefusalReason } from "./messages.ts";

export const unreachableError = defineError({
  code: "SL-CLASS-UNREACHABLE",
  meaning: {
    en: "The teacher's computer is not responding. Your work is saved on this computer and will be sent later.",
    zh: "老师的电脑无响应。你的实验已保存在本机，之后会补发。",
  },
  hint: {
    en: "ask your teacher whether `class serve` is running and shows the same join code; you can continue the labs in the meantime",
    zh: "请向老师确认 `class serve` 是否在运行、口令是否一致；在此期间可以继续做实验",
  },
  exitCode: exitCodes.noCluster,
  retriable: true,
  describe: ({ host, port }: ClassAddress) => ({
    what: { en: `cannot reach the class at ${host}:${port}`, zh: `无法连接 ${host}:${port} 上的课堂` },
    why: {
      en: `\`class serve\` is not running at that address, this computer is on a different network, or a firewall is \
blocking the connection`,
      zh: "该地址上未运行 `class serve`，或本机位于其他网络，或连接被防火墙拦截",
    },
  }),
});

const joinAgain = suggestCommand("storm-lab class join");
const askForReset = {
  en: "your teacher can reset the PIN (p on the board), or release your student number if someone else has claimed it (d)",
  zh: "老师可以重置 PIN（看板上按 p）；如果学号被别人占用了，老师可以撤销（按 d）",
};
const tellTeacher = { en: "tell your teacher and keep a copy of your files", zh: "请告诉老师，并自己备份文件" };

const refusals: Readonly<Record<RefusalReason, { readonly what: Text; readonly why: Text; readonly hint: Text }>> = {
  unreadable: {
    what: { en: "the class does not support this version of storm-lab", zh: "课堂不支持这个版本的 storm-lab" },
    why: { en: "your teacher is using a different version", zh: "老师用的是另一个版本" },
    hint: { en: "install the same version as your teacher", zh: "安装和老师相同的版本" },
  },
  "other-class": {
    what: { en: "a different class is open at this address", zh: "这个地址上开放的是另一个课堂" },
    why: { en: "your teacher has closed your class", zh: "老师已经关闭了你的课堂" },
    hint: joinAgain,
  },
  "signed-out": {
    what: { en: "you are signed out of the class", zh: "你已退出课堂" },
    why: {
      en: "the lesson is over, you joined on another computer, or your teacher reset your PIN or your number",
      zh: "已经下课、你在另一台电脑上加入了，或老师重置了你的 PIN 或学号",
    },
    hint: joinAgain,
  },
  "not-listed": {
    what: { en: "this student number is not on the roster", zh: "名单里没有这个学号" },
    why: { en: "the number is mistyped, or a different class is open", zh: "学号输错了，或者现在开放的是另一个课堂" },
    hint: { en: "check the number, or ask your teacher to add it to the roster", zh: "核对学号，或请老师把它加入名单" },
  },
  name: {
    what: { en: "your name is missing", zh: "缺少姓名" },
    why: { en: "the class has no name on record for this student number", zh: "课堂里还没有这个学号的姓名" },
    hint: { en: "join again and pass your name with --name", zh: "重新加入，并用 --name 写上你的姓名" },
  },
  pin: {
    what: { en: "incorrect PIN", zh: "PIN 不正确" },
    why: {
      en: "a different PIN was set when this student number first joined",
      zh: "这个学号第一次加入时设置的是另一个 PIN",
    },
    hint: askForReset,
  },
  locked: {
    what: {
      en: "this student number is locked on this computer for up to 10 minutes",
      zh: "这个学号在这台电脑上已被锁定，最多 10 分钟",
    },
    why: { en: "an incorrect PIN was entered too many times", zh: "PIN 输错的次数太多" },
    hint: askForReset,
  },
  "reset-code": {
    what: { en: "incorrect reset code", zh: "重置码不正确" },
    why: {
      en: "your PIN was reset, and only the latest code lets you choose a new one",
      zh: "你的 PIN 已被重置，只有用最新的重置码才能设置新的 PIN",
    },
    hint: { en: "ask your teacher for the code and join again", zh: "请向老师索取重置码，然后重新加入" },
  },
  "claim-code": {
    what: { en: "incorrect claim code", zh: "认领码不正确" },
    why: {
      en: "in this class, the first join needs the code that belongs to your student number",
      zh: "在这个课堂里，首次加入需要输入与你的学号对应的认领码",
    },
    hint: { en: "check your student number, or ask your teacher for the code", zh: "请核对学号，或向老师索取认领码" },
  },
  "reset-expired": {
    what: { en: "your PIN reset has expired", zh: "PIN 的重置已过期" },
    why: { en: "a new PIN must be chosen within 15 minutes", zh: "必须在 15 分钟内设置新的 PIN" },
    hint: { en: "ask your teacher to reset it again", zh: "请老师再重置一次" },
  },
  full: {
    what: { en: "the class is full", zh: "课堂人数已满" },
    why: { en: "a class without a roster is limited to 120 students", zh: "没有名单的课堂最多 120 人" },
    hint: { en: "ask your teacher to remove a student or to use a roster", zh: "请老师移除一条记录，或使用名单" },
  },
  address: {
    what: { en: "too many students have joined from your address", zh: "从你的地址加入的学生过多" },
    why: {
      en: "this limit prevents one computer from claiming every student number",
      zh: "此限制用于防止一台电脑占用所有学号",
    },
    hint: suggest(
      { en: "ask your teacher to restart the class with `{0}`", zh: "请老师用 `{0}` 重新开放课堂" },
      "storm-lab class serve --per-address 120",
    ),
  },
  "address-blocked": {
    what: { en: "new students cannot join from your address", zh: "新学生不能从你的地址加入" },
    why: {
      en: "your teacher has removed many students who joined from this address",
      zh: "老师移除了很多从这个地址加入的学生",
    },
    hint: {
      en: "use another computer; if the whole room shares one address, ask your teacher to restart `class serve`",
      zh: "请换一台电脑；如果整个教室共用一个地址，请老师重新运行 `class serve`",
    },
  },
  quota: {
    what: { en: "you have used up your storage quota in the class", zh: "你在课堂里的存储空间已满" },
    why: { en: "the class limits each student's files and events", zh: "课堂限制每名学生的文件大小和事件数量" },
    hint: tellTeacher,
  },
  "large-quota": {
    what: {
      en: "the class has no room left for your large files, so your code was sent without them",
      zh: "课堂里已没有空间存放你的大文件，因此只发送了代码和其他文件",
    },
    why: { en: "the class keeps every version of each large file", zh: "课堂会保留每个大文件的所有版本" },
    hint: tellTeacher,
  },
  "data-later": {
    what: {
      en: "your data files change often, so they are sent every five minutes, with each lab command, and when you sign out",
      zh: "数据文件改动频繁，因此每五分钟发送一次，运行 lab 命令和退出课堂时也会发送",
    },
    why: {
      en: "a program may be repeatedly rewriting a file in your lab folder",
      zh: "可能有程序在不断改写实验文件夹里的文件",
    },
    hint: { en: "stop that program if you no longer need it", zh: "如果不再需要该程序，请将其停止" },
  },
  disk: {
    what: { en: "the teacher's computer cannot read or save your work", zh: "老师的电脑无法读取或保存你的实验" },
    why: { en: "its disk may be full", zh: "该电脑的磁盘可能已满" },
    hint: tellTeacher,
  },
  files: {
    what: { en: "your files could not be transferred", zh: "文件传输失败" },
    why: { en: "they arrived incomplete or exceed a limit", zh: "文件不完整，或超过了限制" },
    hint: joinAgain,
  },
  missing: {
    what: { en: "the class does not have the requested files", zh: "课堂里没有请求的文件" },
    why: { en: "your teacher has replaced them", zh: "这些文件已被老师替换" },
    hint: joinAgain,
  },
};

export const refusedError = defineError({
  code: "SL-CLASS-REFUSED",
  meaning: {
    en: "The class rejected the request, for example because the student number or PIN is incorrect or you are signed out.",
    zh: "课堂拒绝了请求：例如学号或 PIN 不正确，或你已退出课堂。",
  },
  hint: suggestCommand("storm-lab class join"),
  exitCode: exitCodes.refused,
  describe: (reason: RefusalReason) => ({ ...refusals[reason], details: { reason } }),
});

/** Returns why a request failed. Rethrows any error that is not from a request. */
export function toFailure(error: unknown): RefusalReason | "unreachable" {
  if (refusedError.is(error)) return error.details?.reason as RefusalReason;
  if (unreachableError.is(error)) return "unreachable";
  throw error;
}

export function describeRefusal(reason: RefusalReason): Text {
  return refusals[reason].what;
}
