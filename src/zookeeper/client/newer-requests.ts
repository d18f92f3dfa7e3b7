/** The requests that ZooKeeper 3.4 lacks, and the error for a server that rejects one of them. */
import type { StormLabError } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { ClientOp } from "../../platform/wire/zookeeper/index.ts";
import { zkUnimplementedError } from "./client-errors.ts";

interface NewerRequest {
  readonly feature: Text;
  /** The first release that has the request. Source: ZooDefs.OpCode of each release. */
  readonly since: string;
  readonly hint?: Text;
}

const newerRequests: { readonly [Op in ClientOp]?: NewerRequest } = {
  create2: { feature: { en: "create2", zh: "create2" }, since: "3.5" },
  createContainer: {
    feature: { en: "container nodes", zh: "容器节点" },
    since: "3.5",
    hint: { en: "omit -c to create a persistent node instead", zh: "去掉 -c，改为创建持久节点" },
  },
  createTtl: {
    feature: { en: "TTL nodes", zh: "TTL 节点" },
    since: "3.5",
    hint: {
      en: "on ZooKeeper 3.5 or later, set extendedTypesEnabled=true; on 3.4, create the node without -t",
      zh: "ZooKeeper 3.5 及以上：设置 extendedTypesEnabled=true；3.4：去掉 -t 再创建",
    },
  },
  removeWatches: {
    feature: { en: "removing watches", zh: "移除 watch" },
    since: "3.5",
    hint: {
      en: "a watch is removed when it fires or when its session ends",
      zh: "watch 触发之后，或会话结束时，会自动消失",
    },
  },
  addWatch: {
    feature: { en: "persistent watches", zh: "持久 watch" },
    since: "3.6",
    hint: { en: "set a one-time watch with `get -w` or `ls -w`", zh: "请用 `get -w` 或 `ls -w` 设置一次性 watch" },
  },
  getAllChildrenNumber: {
    feature: { en: "getAllChildrenNumber", zh: "getAllChildrenNumber" },
    since: "3.6",
    hint: { en: "list the nodes with `ls -R`", zh: "请用 `ls -R` 列出这些节点" },
  },
  getEphemerals: {
    feature: { en: "getEphemerals", zh: "getEphemerals" },
    since: "3.6",
    hint: { en: "use `stat` to see a node's ephemeralOwner", zh: "请用 `stat` 查看节点的 ephemeralOwner" },
  },
  multiRead: { feature: { en: "multiRead", zh: "multiRead" }, since: "3.6" },
  whoAmI: { feature: { en: "whoami", zh: "whoami" }, since: "3.7" },
};

/** Returns SL-ZK-UNIMPLEMENTED with the release that added `op`, or null if ZooKeeper 3.4 has the request too. */
export function newerRequestError(op: ClientOp): StormLabError | null {
  const request = newerRequests[op];
  if (request === undefined) return null;
  const { feature, since, hint } = request;
  const isOptional = op === "createTtl";
  return zkUnimplementedError({
    what: {
      en: `this ZooKeeper server does not support ${feature.en}`,
      zh: `这台 ZooKeeper 服务器不支持 ${feature.zh}`,
    },
    why: {
      en: `the feature was added in ZooKeeper ${since}${isOptional ? " and is disabled by default" : ""}`,
      zh: `该功能从 ZooKeeper ${since} 起才提供${isOptional ? "，且默认关闭" : ""}`,
    },
    hint: hint ?? { en: `use ZooKeeper ${since} or later`, zh: `换用 ZooKeeper ${since} 或更新的版本` },
  });
}
