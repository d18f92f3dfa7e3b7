/**
 * The package node-zookeeper-client, as its own documentation describes it. Users' programs import it as
 * `storm-lab/zookeeper`, and package-session.ts builds sessions on it. Only this file loads the package.
 *
 * The package pings only when its socket is idle, and counts incoming events as activity, whereas the server counts
 * only what the client sends. A program that only listens to many watches must therefore send a request at least every
 * third of the session timeout, or the session expires.
 */
/// <reference path="./node-zookeeper-client.d.ts" />
import zookeeper from "node-zookeeper-client";

export type { PackageAcl, PackageClient, PackageStat, Watcher } from "node-zookeeper-client";
export const { ACL, CreateMode, createClient, Event, Exception, Id, Permission, State } = zookeeper;

// The package throws from its socket handler when a server returns an error code introduced after ZooKeeper 3.4.
const { create } = Exception;
const known = new Set(Object.values(Exception));
Exception.create = (code, path) =>
  known.has(code) ? create(code, path) : Object.assign(create(Exception.SYSTEM_ERROR, path), { code });
