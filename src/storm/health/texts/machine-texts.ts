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
  "SL-DOCTOR-HOST-UNCHECKED": {
    what: { en: "connections to the other hosts could not be checked", zh: "无法检查与其他主机的连接" },
    why: {
      en: "the host did not respond in time, or bash, getent or timeout is not installed",
      zh: "主机未及时响应，或未安装 bash、getent 或 timeout",
    },
    hint: { en: "check that the host is running and try again", zh: "请确认该主机已开机，然后重试" },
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
      en: "the kernel killed {process} because the machine ran out of memory",
      zh: "机器内存耗尽，内核杀掉了 {process}",
    },
    why: {
      en: "the kernel log (dmesg) shows an out-of-memory kill for this process",
      zh: "内核日志（dmesg）显示这个进程因内存不足被杀掉",
    },
    hint: {
      en: "give the machine more memory, or run fewer workers and other programs on it",
      zh: "请为机器增加内存，或减少其上运行的 worker 和其他程序",
    },
  },
  "SL-DOCTOR-HOST-OOM-LIKELY": {
    what: {
      en: "{process} was probably killed because the machine ran out of memory",
      zh: "{process} 很可能是因为机器内存耗尽而被杀掉的",
    },
    why: {
      en: "the daemon died, and the kernel has recorded an out-of-memory kill since the daemon started",
      zh: "守护进程崩溃了，而在它启动之后，内核曾因内存不足杀掉过进程",
    },
    hint: {
      en: "give the machine more memory or run fewer workers; run `dmesg` as root to see what was killed",
      zh: "请为机器增加内存或减少 worker 数；以 root 身份运行 `dmesg` 可查看被杀掉的进程",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
