/** Redirects the connections of a submitted program's `main` and workers to the cluster's services. */

import {
  hasServers,
  type JavaContext,
  listMappingOptions,
  listRedirectOptions,
  type Mapping,
  type Needs,
  type Program,
  sharesSpringWithMain,
  startsSpring,
} from "../../../java/index.ts";
import { getServiceAddress } from "../../../services/index.ts";
import { agentOptionsKey, workerMainOption } from "../worker/launch-command.ts";
import type { JavaEvent } from "./events.ts";

/** The topology conf key that lists the databases that the code uses, from which its results are read. */
const addressesKey = "storm-lab.results.addresses";

const noMainInWorker = {
  en: "the components use the Spring context of main, which Apache Storm's workers lack. For them, start Spring in open and prepare",
  zh: "组件用到了 main 启动的 Spring 容器，而 Apache Storm 的 worker 里没有它。要在 Apache Storm 上运行，请在 open 和 prepare 里启动 Spring",
};
const mainInWorker = {
  en: `${noMainInWorker.en}. Here the topology gets one worker by default, in which main runs again at each start, with all its writes`,
  zh: `${noMainInWorker.zh}。在这里，topology 默认只用一个 worker，它每次启动都会再运行一次 main，main 里的写入也会重做`,
};

/** Provides the services that the program needs. Called before the JVM starts. */
export type Provide = (needs: Needs) => Promise<Mapping>;

/**
 * Returns options for the submitting JVM, and settings for its topologies. If `isLocal` is false, the cluster is on
 * other machines, and only the workers get the redirecting agent. `hasWorkerAgent` is false for Apache's supervisors,
 * which cannot add that agent.
 */
export async function mapServices(
  { onEvent }: JavaContext<JavaEvent>,
  program: Program,
  provide: Provide | undefined,
  { isLocal, hasWorkerAgent }: { readonly isLocal: boolean; readonly hasWorkerAgent: boolean },
): Promise<{ readonly jvmOptions: readonly string[]; readonly overrides: readonly string[] }> {
  if (provide === undefined) return { jvmOptions: [], overrides: [] };
  const { needs, code, run } = program;
  const argv = [run.mainClass, ...run.args];
  const mapping = await provide(needs);
  const jvmOptions = isLocal ? await listRedirectOptions(program, mapping) : [];
  if (!hasServers(mapping) && program.jvmOptions.length === 0 && !code.ownClasses.some(startsSpring))
    return { jvmOptions, overrides: [] };
  const needsMain = sharesSpringWithMain(code.ownClasses);
  if (needsMain) onEvent({ type: "jarWarning", text: hasWorkerAgent ? mainInWorker : noMainInWorker });
  const ofMain = needsMain && hasWorkerAgent ? [`${workerMainOption}${argv.map(encodeURIComponent).join()}`] : [];
  const options = listMappingOptions(mapping);
  return {
    jvmOptions,
    overrides: [
      `${agentOptionsKey}=${JSON.stringify([...program.jvmOptions, ...options, ...ofMain])}`,
      ...(ofMain.length > 0 ? ["topology.workers=1"] : []),
      `${addressesKey}=${JSON.stringify(listAddresses(needs))}`,
    ],
  };
}

function listAddresses({ servers, databases }: Needs): string[] {
  const names = databases.length === 0 ? [""] : databases;
  return [
    ...(servers.includes("redis") ? [`redis://${getServiceAddress("redis")}`] : []),
    ...(servers.includes("mysql") ? names.map((name) => `mysql://${getServiceAddress("mysql")}/${name}`) : []),
  ];
}
