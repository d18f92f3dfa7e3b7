/** The messages for problems of a cluster's machines. The machines' names are printed before them. */
import type { ProblemText } from "../../src/storm/health/index.ts";

export const hostProblemTexts = {
  "SL-DOCTOR-HOST-FIREWALL": {
    what: {
      en: "a firewall blocks connections from {sources} (port {ports})",
      zh: "防火墙拦截了来自 {sources} 的连接（端口 {ports}）",
    },
    why: {
      en: "the hosts reach each other by SSH, but their daemons and workers need other ports too",
      zh: "主机之间 SSH 是通的，但守护进程和 worker 还需要其他端口",
    },
    hint: {
      en: "run the command from the message as root on each host that it names",
      zh: "在消息指出的每台主机上，用 root 运行消息里的命令",
    },
  },
  "SL-DOCTOR-HOST-UNREACHABLE": {
    what: {
      en: "cannot be reached from {sources} (port {ports}: {reason})",
      zh: "从 {sources} 连不上它（端口 {ports}：{reason}）",
    },
    why: {
      en: "the hosts are in networks that are not connected, or a firewall blocks even SSH between them",
      zh: "主机在互不相通的网络里，或者防火墙连它们之间的 SSH 也拦截了",
    },
    hint: {
      en: "check the addresses in /etc/hosts, and that the hosts can reach each other on every port",
      zh: "检查 /etc/hosts 里的地址，并确认主机之间的所有端口互通",
    },
  },
  "SL-DOCTOR-HOST-UNCHECKED": {
    what: { en: "connections to the other hosts could not be checked", zh: "无法检查它到其他主机的连接" },
    why: {
      en: "the host did not respond in time, or lacks one of the programs bash, getent and timeout",
      zh: "主机没有及时应答，或者缺少 bash、getent、timeout 这几个程序之一",
    },
    hint: { en: "check that the host runs, and try again", zh: "确认这台主机已开机，然后再试一次" },
  },
  "SL-DOCTOR-HOST-FULL": {
    what: { en: "the disk that holds {path} is full", zh: "{path} 所在的磁盘已满" },
    why: {
      en: "the disk has no space or no inodes left, so daemons cannot write their data and logs",
      zh: "磁盘的空间或 inode 用完了，守护进程无法写入数据和日志",
    },
    hint: {
      en: "delete files on that disk or enlarge it, then start the cluster again",
      zh: "删除那块磁盘上的一些文件或给它扩容，然后重新启动集群",
    },
  },
  "SL-DOCTOR-HOST-OOM": {
    what: {
      en: "the kernel killed {process} because the machine ran out of memory",
      zh: "机器内存耗尽，内核杀掉了 {process}",
    },
    why: {
      en: "the kernel's log (dmesg) shows an out-of-memory kill of this process",
      zh: "内核日志（dmesg）显示这个进程因内存不足被杀掉",
    },
    hint: {
      en: "give the machine more memory, or run fewer workers and other programs on it",
      zh: "给机器加内存，或者在上面少运行一些 worker 和其他程序",
    },
  },
  "SL-DOCTOR-HOST-OOM-LIKELY": {
    what: {
      en: "{process} was probably killed because the machine ran out of memory",
      zh: "{process} 很可能是因为机器内存耗尽而被杀掉的",
    },
    why: {
      en: "the daemon has died, and the kernel has counted an out-of-memory kill since it started",
      zh: "守护进程崩溃了，而在它启动之后，内核曾因内存不足杀掉过进程",
    },
    hint: {
      en: "give the machine more memory, or run fewer workers; as root, dmesg shows what was killed",
      zh: "给机器加内存，或者少运行一些 worker；用 root 运行 dmesg 可以看到被杀掉的进程",
    },
  },
} as const satisfies Readonly<Record<string, ProblemText>>;
