/** The exercise of the first lab: where does the spout run, and who restarts it? */
import type { Question } from "storm-lab/lab";

export const topology = "five-minutes";

export const question: Question = {
  asks: [
    { en: "the slot of the spout's worker", zh: "运行 spout 的 slot" },
    { en: "the PID of that worker", zh: "这个 worker 的 pid" },
    { en: "the PID of the process that restarts that worker", zh: "负责重启它的进程的 pid" },
  ],
  method: {
    en: "The spout's log lines start with its slot. `storm-lab ps` lists the worker in that slot and the supervisor on the same node.",
    zh: "日志里 spout 打印的行以它的 slot 开头。storm-lab ps 里有这个 worker，以及同一节点上的 supervisor。",
  },
  // Storm's own logs and the JSON output name a slot by its address.
  normalize: (value, { cluster }) => {
    const [, host, port] = /^(.+):(\d+)$/.exec(value) ?? [];
    return host === undefined ? value : cluster.formatSlot({ host, port: Number(port) });
  },
  findAnswer: async ({ cluster }) => {
    const running = await cluster.findTopology(topology);
    const assigned = running?.workers.find(({ componentNumTasks }) => "sentences" in componentNumTasks);
    if (assigned === undefined)
      return {
        reason: "no-worker",
        en: `topology "${topology}" has no workers. If you killed it, submit it again`,
        zh: `${topology} 没有 worker。如果你已经终止了它，请重新提交`,
      };
    const slot = cluster.formatSlot(assigned);
    const rows = (await cluster.listProcesses()).filter(({ pid }) => pid !== null);
    const worker = rows.find(({ id }) => id === `worker ${slot}`);
    const supervisor = rows.find(({ role, node }) => role === "supervisor" && node === worker?.node);
    if (worker === undefined || supervisor === undefined)
      return {
        reason: "process-not-running",
        en: "the worker or its supervisor is not running",
        zh: "这两个进程里有一个没在运行",
      };
    return [slot, String(worker.pid), String(supervisor.pid)];
  },
};
