/** Builds links to logs. Source: UIHelpers of Storm 2.8. */
import { urlEncode } from "../../../runtime/index.ts";

export interface LogLinkOptions {
  readonly port: number;
  readonly ownHost: string;
  /** True means that this daemon fetches the logs of other machines, so all links point to it. */
  readonly servesAllNodes: boolean;
}

export interface LogLinks {
  readonly port: number;
  getNimbusLink(host: string): string;
  getSupervisorLink(host: string): string;
  getWorkerLink(host: string, port: number, topologyId: string): string;
  getEventLogLink(host: string, port: number, topologyId: string): string;
  /** A link to any other log. */
  getFileLink(host: string, name: string, isDaemon: boolean): string;
  getDumpsLink(host: string, port: number, topologyId: string): string;
}

/**
 * Creates the link builders. `ownHost` is this daemon's address, and `port` its port for logs. Links for loopback hosts
 * point to this daemon, because their logs are on this machine.
 */
export function logLinks({ port, ownHost, servesAllNodes }: LogLinkOptions): LogLinks {
  const isHere = (host: string) => servesAllNodes || /^127\.|^localhost$|^::1$/.test(host);
  const getBaseUrl = (host: string) => {
    const name = isHere(host) ? ownHost : host;
    return `http://${name.includes(":") ? `[${name}]` : urlEncode(name)}:${port}/api/v1`;
  };
  // Nodes of one machine may have the same ports, so the link names the node.
  const getHostParam = (host: string) => (isHere(host) ? `&host=${urlEncode(host)}` : "");
  const log = (path: string, host: string, file: string) =>
    `${getBaseUrl(host)}/${path}?file=${urlEncode(file)}${getHostParam(host)}`;
  return {
    port,
    getNimbusLink: (host) => log("daemonlog", host, "nimbus.log"),
    getSupervisorLink: (host) => log("daemonlog", host, "supervisor.log"),
    getWorkerLink: (host, slot, id) => log("log", host, `${id}/${slot}/worker.log`),
    getEventLogLink: (host, slot, id) => log("log", host, `${id}/${slot}/events.log`),
    getFileLink: (host, name, isDaemon) => log(isDaemon ? "daemonlog" : "log", host, name),
    getDumpsLink: (host, slot, id) => `${getBaseUrl(host)}/dumps/${urlEncode(id)}/${urlEncode(`${host}:${slot}`)}`,
  };
}
