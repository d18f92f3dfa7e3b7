/** The codes of this module's errors. */
import type { ErrorCodes } from "../platform/base/index.ts";

export const runtimeErrorCodes: ErrorCodes = {
  "SL-PROCESS-SPAWN": {
    meaning: "A child process could not be started: no such program, no permission, or no room for another process.",
    hint: "Check the program's path, its permissions, its working folder and its output files.",
    zh: {
      meaning: "无法启动子进程：没有这个程序、没有权限，或进程数已达上限。",
      hint: "检查程序的路径、权限、工作文件夹和输出文件。",
    },
  },
  "SL-NOT-ALLOWED": {
    meaning: "A cluster refuses this machine's address. It accepts only its own hosts and its allow list.",
    hint: "Check that you mean this cluster. The owner can let you in with `storm-lab allow ADDRESS`.",
    zh: {
      meaning: "集群拒绝了本机的地址。它只接受自己的主机和允许列表里的地址。",
      hint: "先确认你要连的是这个集群。它的所有者可以用 storm-lab allow 地址 允许你连接。",
    },
  },
  "SL-DISK-FULL": {
    meaning: "A disk has no space left, or your quota on it is used up.",
    hint: "Delete what you do not need. On Linux and macOS, df -h shows the disks, and du -sh ~/.storm-lab shows storm-lab's share.",
    zh: {
      meaning: "磁盘没有空间了，或你的配额已用完。",
      hint: "删除不需要的文件。在 Linux 和 macOS 上，df -h 会列出各个磁盘，du -sh ~/.storm-lab 会显示 storm-lab 占用的空间。",
    },
  },
  "SL-OPEN-FILES": {
    meaning: "A process, or the whole machine, has reached its limit of open files and connections.",
    hint: "Raise the limit: LimitNOFILE= of a systemd unit, or nofile in /etc/security/limits.conf.",
    zh: {
      meaning: "一个进程或整台机器打开的文件和连接数已达上限。",
      hint: "提高上限：systemd 单元的 LimitNOFILE=，或 /etc/security/limits.conf 的 nofile。",
    },
  },
  "SL-PACKAGE-UNPACK": {
    meaning:
      "The single executable found no folder to unpack the labs and the web page into. It tries " +
      "~/.cache/storm-lab, then a temporary folder, and uses only a folder that nobody else can write to.",
    hint: "Set XDG_CACHE_HOME to a folder of your own.",
    zh: {
      meaning:
        "单文件版的 storm-lab 内置了实验和网页，但找不到可以解压它们的文件夹。它先尝试 ~/.cache/storm-lab，再尝试临时文件夹，并要求其他用户没有写权限。",
      hint: "用 XDG_CACHE_HOME 指定一个你自己的文件夹。",
    },
  },
  "SL-LINKS-ABSENT": {
    meaning: "Some code needs links between workers, but its process was started without ZeroMQ.",
    hint: "Start the process with the command for its role, which loads ZeroMQ.",
    zh: {
      meaning: "这个进程启动时没有加载 worker 之间的通信模块，但有代码要用到它。",
      hint: "按角色启动这个进程（例如 worker），这样会同时加载 ZeroMQ。",
    },
  },
  "SL-DATABASE-ADDRESS": {
    meaning: "The address of a database has a wrong form.",
    hint: "Write sqlite:/folder/file.db with the whole path, or redis://host:port/0.",
    zh: { meaning: "数据库地址的格式不对。", hint: "写成 sqlite:/文件夹/文件.db（完整路径）或 redis://主机:端口/0。" },
  },
  "SL-DATABASE-AWAY": {
    meaning:
      "A database did not answer for ten seconds, or went away before it had answered: it does not run, cannot be reached, " +
      "or is held by another process. The last write may have succeeded.",
    hint: "Check whether it runs, and try again.",
    zh: {
      meaning:
        "数据库十秒内没有应答，或在应答之前断开了：它没有运行、无法连接，或被另一个进程占用。正在写入的内容可能已经写入。",
      hint: "检查它是否在运行，然后再试。",
    },
  },
  "SL-DATABASE-REFUSED": {
    meaning:
      "A database refused a request. The error shows its reason, such as a wrong password, a full disk or a wrong file.",
    hint: "Correct what the message names.",
    zh: {
      meaning: "数据库拒绝了请求，并说明了原因：密码错误、磁盘已满、文件不是数据库等。",
      hint: "修复它所说的问题。",
    },
  },
  "SL-DATABASE-CLOSED": {
    meaning: "A part of the program used a database after it had closed it.",
    hint: "If it is your component, await all writes before close. Otherwise report it as a bug.",
    zh: {
      meaning: "程序的某个部分关闭数据库之后还在使用它。",
      hint: "如果是你自己的组件，请在关闭之前 await 所有写入；否则请把这个问题报告给我们。",
    },
  },
  "SL-SIM-UNCAUGHT": {
    meaning: "A process of the simulated world ended by an error that nothing caught.",
    hint: "Run the seed again with a timeline; the cause is attached.",
    zh: {
      meaning: "模拟世界的一个进程因为没有被捕获的错误而结束。",
      hint: "用同一个种子再运行一次并输出时间线；原因附在错误里。",
    },
  },
  "SL-SIM-DEADLINE": {
    meaning: "A simulation waited for something that did not happen within its virtual time.",
    hint: "Run the seed again with a timeline to see what happened instead.",
    zh: {
      meaning: "模拟所等待的事件没有在规定的虚拟时间内发生。",
      hint: "用同一个种子再运行一次并输出时间线，看发生了什么。",
    },
  },
  "SL-SIM-RUNAWAY": {
    meaning: "Something in the simulated world repeats itself without letting time pass.",
    hint: "Look at the timeline of the seed for the process that repeats itself.",
    zh: { meaning: "模拟世界里有进程陷入循环，虚拟时间无法前进。", hint: "在这个种子的时间线里找出不停重复的进程。" },
  },
  "SL-SIM-RUNNING": {
    meaning: "The simulated world was started again while it was running.",
    hint: "Await each call before the next one.",
    zh: { meaning: "模拟世界正在运行时又被要求运行。", hint: "每次调用都先 await，再做下一次。" },
  },
  "SL-SIM-HOST": {
    meaning: "A process cannot start on a simulated host that is switched off.",
    hint: "Power it on first.",
    zh: { meaning: "模拟主机已断电，无法在上面启动进程。", hint: "先给它通电。" },
  },
  "SL-SIM-PROGRAM": {
    meaning: "The simulated world was asked for a program that nobody registered.",
    hint: "Register it before the first start.",
    zh: { meaning: "模拟世界里没有注册这个程序。", hint: "在第一次启动之前注册它。" },
  },
};
