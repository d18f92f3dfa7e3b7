/** Handles the user's own servers in a cluster's files (docs/design/services.md). This code is pure. */
import { hiddenText } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { isLoopback, serversFileName } from "../../src/runtime/index.ts";
import {
  type ExternalServer,
  getEntryName,
  getService,
  type KnownServers,
  toEndpoint,
} from "../../src/services/index.ts";
import type { DesiredFile } from "../../src/software/index.ts";
import { editYaml, parseYaml } from "../../src/storm/conf/index.ts";
import type { ClusterSpec } from "./cluster-spec.ts";
import { getTraits } from "./target-traits.ts";

/** Returns the file in the cluster's `folder` whose path daemons and workers receive as STORM_LAB_SERVERS. */
export function getServersFilePath(folder: string): string {
  return `${folder}/conf/${serversFileName}`;
}

/** Builds the list of the cluster's servers. Changing it restarts no daemon, because it is not in `configFiles`. */
export function buildServersFile(servers: KnownServers, folder: string): DesiredFile {
  return { path: getServersFilePath(folder), text: `${JSON.stringify(servers, null, 2)}\n`, isPrivate: true };
}

/** Returns what is wrong with this entry of the cluster's services, or null. */
export function findServerMistake(spec: ClusterSpec, server: ExternalServer): Text | null {
  const { title, hasLogin = false } = getService(server.name);
  if (spec.services?.some((other) => other !== server && getEntryName(other) === server.name))
    return { en: `specifies ${server.name}, which is already listed`, zh: `重复指定了 ${server.name}` };
  if (!hasLogin && (server.user ?? server.password) !== undefined)
    return {
      en: `must not include a user or password, because storm-lab cannot log in to ${title}`,
      zh: `不能包含用户名和密码：storm-lab 不支持登录 ${title}`,
    };
  if (getTraits(spec).sharesMachine || !isLoopback(toEndpoint(server).host)) return null;
  return {
    en: "must have an address that all nodes can reach, not a loopback address",
    zh: "的地址必须是所有节点都能访问的，不能是回环地址",
  };
}

/** Returns true if the text of a cluster.yaml contains a password for a service. */
export function hasServicePassword(text: string): boolean {
  return listPasswordPaths(text).length > 0;
}

/** Returns the text of a cluster.yaml with the service passwords masked. */
export function hideServicePasswords(text: string): string {
  return listPasswordPaths(text).reduce((before, path) => editYaml(before, path, hiddenText), text);
}

function listPasswordPaths(text: string): (string | number)[][] {
  const { value, faults } = parseYaml(text);
  const { services } = (value ?? {}) as { readonly services?: unknown };
  if (faults.length > 0 || !Array.isArray(services)) return [];
  return services.flatMap((entry, index) => (entry?.password === undefined ? [] : [["services", index, "password"]]));
}
