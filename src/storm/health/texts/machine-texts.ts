/** The messages for problems of a cluster's machines. The machines' names are printed before them. */
import type { ProblemText } from "./problem-text.ts";

export const machineTexts = {
  "SL-DOCTOR-HOST-FIREWALL": {
    what: {
      en: "a firewall blocks connections from {sources} (port {ports})",
      zh: "防火墙拦截了来自 {sources} 的连接（端口 {ports}）",
    },
    why: {
      en: "the machine responds on another port, such as SSH, but daemons and workers also need this one",
      zh: "该机器的其他端口（例如 SSH）有响应，但守护进程和 worker 还需要这个端口",
    },
    hint: {
      en: "run the command shown in the message as root on each listed host",
      zh: "请在列出的每台主机上以 root 身份运行消息中的命令",
    },
  },
  "SL-DOCTOR-HOST-UNREACHABLE": {
    what: {
      en: "cannot be reached from {sources} (port {ports}: {reason})",
      zh: "无法从 {sources} 连接（端口 {ports}：{reason}）",
    },
    why: {
      en: "the hosts are on networks that are not connected, or a firewall blocks all traffic between them, including SSH",
      zh: "主机位于互不相通的网络中，或防火墙拦截了主机之间包括 SSH 在内的连接",
    },
    hint: {
      en: "check the addresses in /etc/hosts, and make sure that the hosts can reach each other on all ports",
      zh: "检查 /etc/hosts 里的地址，并确认主机之间的所有端口互通",
    },
  },
  "SL-DOCTOR-DISK": {
    what: { en: "the disk containing {path} {state}", zh: "{path} 所在的磁盘{state}" },
    why: {
      en: "ZooKeeper writes every change to disk and workers write logs, so both exit when no space or no inodes are left",
      zh: "ZooKeeper 会将每次修改写入磁盘，worker 需要写日志，磁盘空间或 inode 耗尽后两者都会退出",
    },
    hint: {
      en: "free up space on that disk or enlarge it, then start any daemons that have exited",
      zh: "请清理或扩容该磁盘，然后启动已退出的守护进程",
    },
  },
  "SL-DOCTOR-HOST-OOM": {
    what: {
      en: "{process} was {doubt}killed because the machine ran out of memory",
      zh: "{process} {doubt}因机器内存耗尽而被杀掉",
    },
    why: {
      en: "the kernel has recorded an out-of-memory kill since the daemon started; only its log (dmesg) names the process",
      zh: "守护进程启动之后，内核曾因内存不足杀掉过进程；只有内核日志（dmesg）会记录被杀掉的是哪个进程",
    },
    hint: {
      en: "give the machine more memory or run fewer workers; run `dmesg` as root to see what was killed",
      zh: "请为机器增加内存或减少 worker 数；以 root 身份运行 `dmesg` 可查看被杀掉的进程",
    },
  },
  "SL-DOCTOR-UNCHECKED": {
    what: { en: "{subject} could not be checked: {problem}", zh: "无法检查 {subject}：{problem}" },
    why: {
      en: "the check did not finish, so a problem there would go unnoticed",
      zh: "该项检查未能完成，其中的问题可能未被发现",
    },
    hint: {
      en: "run `storm-lab doctor` again; if the check timed out, wait until the machine is less busy",
      zh: "请重新运行 `storm-lab doctor`；如果是超时，请等机器空闲时再运行",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
