/** Reads ZooKeeper's connect string, and decides in which order the servers are tried. */

import { pushAll } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import { formatAddress, type Random } from "../../runtime/index.ts";
import { zkConnectStringError } from "./client-errors.ts";

export interface Host {
  /** The host name or address, without brackets for IPv6. */
  readonly host: string;
  readonly port: number;
}

const defaultClientPort = 2181;

/**
 * Parses the servers in `host[:port],host[:port]…/root`, with IPv6 addresses in brackets. Throws SL-ZK-CONNECT-STRING.
 */
export function parseConnectString(text: string): readonly Host[] {
  const parts = text
    .replace(/\/.*/, "")
    .split(",")
    .map((part) => part.trim())
    .filter((part) => part !== "");
  if (parts.length === 0) throw connectStringError(text, { en: "no server is specified", zh: "未指定任何服务器" });
  return parts.map((part) => parseHost(part, text));
}

export function formatHost({ host, port }: Host): string {
  return formatAddress(host, port);
}

/** Tries every server once in random order, then waits. The wait grows after each round without success. */
export class HostRotation {
  readonly #hosts: Host[];
  readonly #random: Random;
  #next = 0;
  #fruitless = 0;

  constructor(hosts: readonly Host[], random: Random) {
    this.#hosts = shuffle(hosts, random);
    this.#random = random;
  }

  /** Returns the server to try, and how long to wait before that. */
  next(): { readonly host: Host; readonly delayMs: number } {
    const round = Math.floor(this.#fruitless / this.#hosts.length);
    const startsRound = this.#fruitless > 0 && this.#fruitless % this.#hosts.length === 0;
    const host = this.#hosts[this.#next % this.#hosts.length] as Host;
    this.#next = (this.#next + 1) % this.#hosts.length;
    this.#fruitless++;
    return { host, delayMs: startsRound ? this.#computeBackOffMs(round) : 0 };
  }

  /** Call it when a session is established. When this server is lost, the next one in order is tried. */
  onSuccess(): void {
    this.#fruitless = 0;
  }

  /** Half of the wait is random, so that a thousand clients do not reconnect at the same moment. */
  #computeBackOffMs(round: number): number {
    const ceilingMs = Math.min(backOffMinMs * 2 ** Math.min(round - 1, 16), backOffMaxMs);
    return ceilingMs / 2 + this.#random.float() * (ceilingMs / 2);
  }
}

const backOffMinMs = 50;
const backOffMaxMs = 1000;

function parseHost(part: string, text: string): Host {
  const matched = /^(?:\[([0-9a-fA-F:.%]+)\]|([^:[\]\s]+))(?::(\d{1,5}))?$/.exec(part);
  if (matched === null)
    throw connectStringError(text, {
      en: `"${part}" is not in host:port format`,
      zh: `“${part}”不符合 host:port 格式`,
    });
  const port = matched[3] === undefined ? defaultClientPort : Number(matched[3]);
  if (port < 1 || port > 65535)
    throw connectStringError(text, { en: `${port} is not a valid port`, zh: `${port} 不是有效的端口号` });
  return { host: matched[1] ?? matched[2] ?? "", port };
}

function shuffle(hosts: readonly Host[], random: Random): Host[] {
  const left = [...hosts];
  const order: Host[] = [];
  while (left.length > 0) pushAll(order, left.splice(random.below(left.length), 1));
  return order;
}

function connectStringError(text: string, why: Text): Error {
  return zkConnectStringError({
    what: {
      en: `"${text}" is not a valid ZooKeeper address: ${why.en}`,
      zh: `“${text}”不是有效的 ZooKeeper 地址：${why.zh}`,
    },
  });
}
