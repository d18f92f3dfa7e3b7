/** Keeps a check from passing against a server that another account runs on the lab's port. */
import { NetError, type Runtime } from "../../runtime/index.ts";
import type { FolderCheckContext, Lab, StepResult } from "./lab.ts";

/**
 * Runs the check of a lab with `ports` on a runtime that connects only to this account's servers. If the check has
 * asked about or tried to reach another account's port, the result says so instead. This works only on Linux.
 */
export async function withOwnServersOnly<Given extends FolderCheckContext>(
  lab: Lab,
  given: Given,
  check: (given: Given) => Promise<StepResult>,
): Promise<StepResult> {
  const { net } = given.runtime;
  const findAccount = net.findListenerAccount;
  if (lab.ports === undefined || findAccount === undefined) return check(given);
  let foreign = null as StepResult | null;
  const findListenerAccount: typeof findAccount = async (host, port) => {
    const account = await findAccount(host, port);
    if (account?.isOwn === false) foreign ??= describeForeignPort(lab, port, account.name);
    return account;
  };
  const guarded: Runtime["net"] = {
    listen: (options, onConnection) => net.listen(options, onConnection),
    findListenerAccount,
    connect: async (options) => {
      if ((await findListenerAccount(options.host, options.port))?.isOwn !== false) return net.connect(options);
      throw new NetError("ECONNREFUSED", `port ${options.port} belongs to another account`);
    },
  };
  const evidence = await check({ ...given, runtime: { ...given.runtime, net: guarded } }).catch((error: unknown) => {
    if (foreign === null) throw error;
    return foreign;
  });
  return foreign ?? evidence;
}

function describeForeignPort({ id }: Lab, port: number, account: string): StepResult {
  return {
    met: false,
    expected: { en: `your own program is listening on port ${port}`, zh: `端口 ${port} 上是你自己的程序` },
    seen: {
      reason: "foreign-port",
      en:
        `port ${port} belongs to account "${account}". Use the ports in the lab instructions; ` +
        "if this is one of them, restart the lab in a new folder to get free ports",
      zh: `端口 ${port} 属于账户“${account}”。请使用实验说明中的端口；如果它正是其中之一，请在新文件夹里重新开始实验，以获得空闲端口`,
    },
    where: `storm-lab lab start ${id} --folder ${id}-2`,
  };
}
