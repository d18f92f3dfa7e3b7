/** Parses database addresses, such as `sqlite:/folder/file.db` and `redis://host:port/0`. */

import { isAbsolute, toSlashes } from "../../platform/base/paths.ts";
import { databaseAddressError, redisPort } from "./errors.ts";

export type DatabaseAddress = SqliteAddress | RedisAddress;

export interface SqliteAddress {
  readonly kind: "sqlite";
  readonly path: string;
  /** The address as shown in errors and logs. */
  readonly shown: string;
}

export interface RedisAddress {
  readonly kind: "redis";
  readonly host: string;
  readonly port: number;
  readonly user: string | undefined;
  readonly password: string | undefined;
  /** The Redis database number. */
  readonly index: number;
  /** True means that the address ends in `?eviction=allow`, so states may be kept on a server that evicts keys. */
  readonly allowsEviction: boolean;
  /** The address as shown in errors and logs, without the password. */
  readonly shown: string;
}

/** Throws `SL-DATABASE-ADDRESS`. */
export function parseDatabaseAddress(address: string): DatabaseAddress {
  if (address.startsWith("sqlite:") && isAbsolute(address.slice("sqlite:".length))) {
    return { kind: "sqlite", path: toSlashes(address.slice("sqlite:".length)), shown: address };
  }
  const url = URL.canParse(address) ? new URL(address) : null;
  const index = /^\/?(\d*)$/.exec(url?.pathname ?? "");
  if (url?.protocol !== "redis:" || url.hostname === "" || index === null) throw databaseAddressError(address);
  const host = url.hostname.replace(/^\[(.*)\]$/, "$1");
  const port = url.port === "" ? redisPort : Number(url.port);
  return {
    kind: "redis",
    host,
    port,
    user: url.username === "" ? undefined : decodeURIComponent(url.username),
    password: url.password === "" ? undefined : decodeURIComponent(url.password),
    index: Number(index[1]),
    allowsEviction: url.searchParams.get("eviction") === "allow",
    shown: `redis://${url.hostname}:${port}/${Number(index[1])}`,
  };
}
