/**
 * Defines the schema of cluster.yaml. Only this file imports zod, and daemons never load it. Every command builds the
 * schema, so the parts that few files need are lazy.
 */

import * as z from "zod";
import { pluralize } from "../../src/platform/base/index.ts";
import type { Text } from "../../src/platform/i18n/index.ts";
import { serviceNames } from "../../src/runtime/index.ts";
import { addressPattern, allServices, listExternalServers } from "../../src/services/index.ts";
import { versionPattern } from "../../src/software/index.ts";
import { findSchedulerFile } from "../../src/storm/conf/index.ts";
import { slotsPerSupervisorMax } from "../../src/storm/health/index.ts";
import { allowSourceRule, isAllowSource } from "./allow-list.ts";
import {
  type ClusterSpec,
  defaultSpec,
  getDefaultSupervisorCount,
  isShortZooKeeper,
  needsMoreMachines,
  portsInBlock,
  type SshHostSpec,
  supervisorsMax,
} from "./cluster-spec.ts";
import { findServerMistake } from "./external-servers.ts";
import { parseHost, splitHosts } from "./host-list.ts";
import { canStopWhenIdle, idleLimitPattern, idleLimitRule } from "./idle-limit.ts";
import { countNodes } from "./layout.ts";
import { getTraits } from "./target-traits.ts";

/** A validation error with its location. */
export interface SchemaIssue {
  readonly path: readonly (string | number)[];
  readonly message: Text;
}

const mapping = encodeMessage({ en: "must be a mapping of keys to values", zh: "必须是键值对" });

const highestPort = 65_535 - portsInBlock;

/** The cluster name is used as a folder name and in titles. */
const name = z
  .string(encodeMessage({ en: "must be a string", zh: "必须是字符串" }))
  .regex(
    /^[a-z0-9][a-z0-9-]{0,31}$/,
    encodeMessage({
      en: "must be 1 to 32 characters from a-z, 0-9 and -, starting with a letter or digit",
      zh: "必须是 1 到 32 个字符，只用 a-z、0-9 和 -，并以字母或数字开头",
    }),
  )
  .describe("The name of the cluster and of its folder.");

/** A string that is safe as a command argument: it cannot be mistaken for an option or for two words. */
const safeArgument = (message: string) => z.string(message).regex(/^[\w.:~/@%+][\w.:~/@%+-]*$/, message);
const hostName = safeArgument(encodeMessage({ en: "must be a host name or address", zh: "必须是主机名或地址" }));

const memorySize = encodeMessage({ en: "must be a size such as 512m or 2g", zh: "必须是内存大小，例如 512m 或 2g" });
const processors = encodeMessage({ en: "must be a number of at least 0.1", zh: "必须是不小于 0.1 的数字" });
const mountList = encodeMessage({
  en: "must be a list of folders such as ./data:/data or /srv/texts:/texts:ro, without ~",
  zh: "必须是文件夹的列表，例如 ./data:/data 或 /srv/texts:/texts:ro，不能用 ~",
});

const servicesMessage = encodeMessage({
  en: "must be a list of kafka, redis and mysql, such as [kafka, redis]",
  zh: "必须是由 kafka、redis、mysql 组成的列表，例如 [kafka, redis]",
});
const serverAddress = encodeMessage({
  en: "must be a list of servers in the form host:port",
  zh: "必须是服务器列表，每项格式为 主机:端口",
});

const idleMessage = encodeMessage({ en: `must be ${idleLimitRule.en}`, zh: `必须是${idleLimitRule.zh}` });

const hostMessage = encodeMessage({
  en: "must have the form [user@]host[:port], such as node1, root@node1 or root@192.168.1.13:2222",
  zh: "格式必须为 [用户@]主机[:端口]，例如 node1、root@node1 或 root@192.168.1.13:2222",
});

/** A host. A plain string is expanded to `{ host }` before validation, for the same reason as in `allowEntry`. */
const sshHost = z.lazy(() =>
  z.preprocess(
    (entry) => (typeof entry === "object" ? entry : { host: entry }),
    section({
      host: z
        .string(hostMessage)
        .describe("[user@]host[:port]. All machines must be able to reach the host by this name or address."),
      user: safeArgument(encodeMessage({ en: "must be a user name", zh: "必须是用户名" })).optional(),
      port: integer(1, 65_535).optional(),
      identityFile: safeArgument(
        encodeMessage({ en: "must be the path of a private key", zh: "必须是私钥文件的路径" }),
      ).optional(),
      proxyJump: hostName.optional(),
    }).transform(expandHost),
  ),
);

const allowSourceMessage = encodeMessage({ en: `must be ${allowSourceRule.en}`, zh: `必须是${allowSourceRule.zh}` });
const serviceList = encodeMessage({
  en: `must be a list of: ${serviceNames.join(", ")}`,
  zh: `必须是列表，可选值：${serviceNames.join("、")}`,
});

/**
 * An allow list entry. A plain string is expanded to `{ from }` before validation, because the error of a zod union
 * would not say which field is invalid.
 */
const allowEntry = z.lazy(() =>
  z.preprocess(
    (entry) => (typeof entry === "object" ? entry : { from: entry }),
    section({
      from: z.string(allowSourceMessage).refine(isAllowSource, allowSourceMessage),
      services: z.array(z.enum(serviceNames, serviceList), serviceList).min(1, serviceList).optional(),
    }),
  ),
);

const addressMessage = encodeMessage({
  en: "must be host:port, such as node1:6379",
  zh: "格式必须为 主机:端口，例如 node1:6379",
});
const loginText = z.string(
  encodeMessage({ en: "must be a string; put numbers in quotes", zh: "必须是字符串；数字请加上引号" }),
);
const serviceName = z.enum(allServices, servicesMessage);
const externalServer = z.lazy(() =>
  z.strictObject(
    {
      name: serviceName,
      address: z.string(addressMessage).regex(addressPattern, addressMessage),
      user: loginText.optional(),
      password: loginText.optional(),
    },
    { error: formatServerIssue },
  ),
);

const schema = z.strictObject(
  {
    name: name.default(defaultSpec.name),
    target: z
      .enum(["processes", "ssh", "containers"], {
        error: encodeMessage({
          en: 'must be "processes", "ssh" or "containers"',
          zh: "必须是 processes、ssh 或 containers",
        }),
      })
      .default(defaultSpec.target)
      .describe("Where the daemons run: as processes on this machine, on hosts over SSH, or in containers."),
    engine: z
      .enum(["storm-lab", "apache-storm"], {
        error: encodeMessage({ en: 'must be "storm-lab" or "apache-storm"', zh: "必须是 storm-lab 或 apache-storm" }),
      })
      .default(defaultSpec.engine)
      .describe("Which implementation of nimbus, supervisors and workers to run: storm-lab's or Apache Storm's."),
    hosts: z
      .preprocess(
        (hosts) => (typeof hosts === "string" ? splitHosts(hosts) : hosts),
        z.array(sshHost, encodeMessage({ en: "must be a list of hosts", zh: "必须是主机的列表" })),
      )
      .default([])
      .describe("The hosts for node1, node2 …, each as [user@]host[:port]. Used with target: ssh."),
    home: z
      .string(encodeMessage({ en: "must be a path", zh: "必须是路径" }))
      .regex(
        /^(\/[\w.-]+)+$/,
        encodeMessage({
          en: "must be an absolute path without special characters",
          zh: "必须是只含普通字符的绝对路径",
        }),
      )
      .default(defaultSpec.home)
      .describe("The folder for storm-lab and its clusters on hosts and in containers."),
    containers: section({
      memory: z
        .string(memorySize)
        .regex(/^[1-9]\d*[mg]$/, memorySize)
        .optional()
        .describe("The memory limit for each node, such as 512m or 2g."),
      cpus: z
        .number(processors)
        .min(0.1, processors)
        .optional()
        .describe("The number of CPUs for each node. 0.5 is half a CPU."),
      image: safeArgument(encodeMessage({ en: "must be an image name", zh: "必须是镜像名称" }))
        .optional()
        .describe("A locally available image that includes bash and glibc. If omitted, storm-lab builds one."),
      mounts: z
        .array(
          z
            .string(mountList)
            .regex(
              /^(?:[A-Za-z]:(?=[\\/]))?[^:~\n][^:\n]*:\/[^:\n]+(?::(?:r[ow](?:,[zZ])?|[zZ](?:,r[ow])?))?$/,
              mountList,
            ),
          mountList,
        )
        .optional()
        .describe(
          "Local folders to mount on every node, such as ./data:/data, ./data:/data:ro, or ./data:/data:z for SELinux.",
        ),
    })
      .default({})
      .describe("Container settings for each node. Used with target: containers."),
    allow: z
      .array(allowEntry, encodeMessage({ en: "must be a list", zh: "必须是列表" }))
      .default([])
      .describe(
        "Who else may connect: host names, addresses, ranges, user:NAME or all. Set services to limit access to those services.",
      ),
    pace: z
      .enum(
        ["classroom", "storm"],
        encodeMessage({ en: 'must be "classroom" or "storm"', zh: "必须是 classroom 或 storm" }),
      )
      .default(defaultSpec.pace)
      .describe("classroom: dead processes are replaced within seconds. storm: Storm's own timeouts."),
    idleStop: z
      .string(idleMessage)
      .regex(idleLimitPattern, idleMessage)
      .optional()
      .describe(
        "Stop a local cluster after it has been idle for this long, such as 2h, or off. Default: STORM_LAB_IDLE_STOP.",
      ),
    ports: z
      .union(
        [z.enum(["auto", "classic", "free"]), integer(1024, highestPort)],
        encodeMessage({
          en: `must be "auto", "classic", "free", or a number from 1024 to ${highestPort}`,
          zh: `必须是 auto、classic、free，或 1024 到 ${highestPort} 之间的数字`,
        }),
      )
      .default(defaultSpec.ports)
      .describe(
        `classic: 2181, 6627, 6700 …. A number: the start of a block of ${portsInBlock}. free: any free block. auto: classic if possible.`,
      ),
    zookeeper: section({
      servers: integerWithDefault(1, 9, defaultSpec.zookeeper.servers, "ZooKeeper servers: 1, 3 or 5."),
      engine: z
        .enum(["storm-lab", "apache"], {
          error: encodeMessage({ en: 'must be "storm-lab" or "apache"', zh: "必须是 storm-lab 或 apache" }),
        })
        .default(defaultSpec.zookeeper.engine)
        .describe("Which ZooKeeper implementation to run: storm-lab's or Apache ZooKeeper."),
      existing: z
        .array(z.string(serverAddress).regex(/^[\w.-]+:\d{1,5}$/, serverAddress), serverAddress)
        .default([])
        .describe("External ZooKeeper servers, as host:port. If set, the cluster does not start its own."),
    }).default({ ...defaultSpec.zookeeper, existing: [] }),
    nimbus: section({
      count: integerWithDefault(1, 5, defaultSpec.nimbus.count, "The number of nimbuses. One is elected leader."),
    }).default(defaultSpec.nimbus),
    supervisors: section({
      count: integer(0, supervisorsMax)
        .optional()
        .describe(
          "The number of supervisors, each on its own node. Default: one per host except the first, or 2 without hosts.",
        ),
      slots: integerWithDefault(
        1,
        slotsPerSupervisorMax,
        defaultSpec.supervisors.slots,
        "The number of workers that each supervisor can run.",
      ),
    }).default({ slots: defaultSpec.supervisors.slots }),
    drpc: section({
      count: integerWithDefault(
        0,
        5,
        defaultSpec.drpc.count,
        "The number of DRPC servers. They run on the first nodes.",
      ),
    }).default(defaultSpec.drpc),
    ui: section({
      count: integerWithDefault(0, 5, defaultSpec.ui.count, "The number of UI servers. They run on the first nodes."),
    }).default(defaultSpec.ui),
    prometheus: z
      .enum(["file", "server"], encodeMessage({ en: 'must be "file" or "server"', zh: "必须是 file 或 server" }))
      .optional()
      .describe(
        "file: generate files for Prometheus and Grafana. server: also run the Prometheus installed on this machine.",
      ),
    services: z
      .array(z.union([serviceName, externalServer], servicesMessage), servicesMessage)
      .optional()
      .describe(
        "A name starts that service on node1; an address refers to an existing server. Topologies connect to 127.0.0.1.",
      ),
    servicePorts: z
      .partialRecord(serviceName, integer(1024, 65_535), mapping)
      .optional()
      .describe("The port of a service, such as redis: 9379. up adds one if another account is using the usual port."),
    apache: section({
      storm: softwareSource(defaultSpec.apache.storm).describe(
        "A version of Apache Storm, its archive, or its folder.",
      ),
      zookeeper: softwareSource(defaultSpec.apache.zookeeper)
        .refine((source) => !/(?:^|zookeeper-)3\.9\.3(?!\d)/.test(source), {
          error: encodeMessage({
            en: "must not be 3.9.3, which can lose data; use 3.9.7",
            zh: "不能是 3.9.3，该版本可能丢失数据；请使用 3.9.7",
          }),
        })
        .describe("Apache ZooKeeper, likewise."),
    })
      .default(defaultSpec.apache)
      .describe("Where storm-lab gets Apache's programs."),
    exposeApache: z
      .boolean(encodeMessage({ en: "must be true or false", zh: "必须是 true 或 false" }))
      .optional()
      .describe("true accepts that other people can connect to Apache's daemons, and run programs as you."),
    storm: z.record(z.string(), z.unknown(), mapping).default({}).describe("storm.yaml settings for all daemons."),
  },
  { error: formatObjectIssue },
);

/** Returns the cluster that the parsed cluster.yaml describes, or its mistakes. */
export function checkClusterFile(value: unknown): ClusterSpec | readonly SchemaIssue[] {
  const written = isShortZooKeeper(value) ? { ...value, zookeeper: { engine: "apache" } } : value;
  // A command checks one file, so compiling a parser for it would cost more than it saves.
  const result = schema.safeParse(written ?? {}, { jitless: true });
  if (result.success) {
    const { target, hosts, supervisors } = result.data;
    const count = supervisors.count ?? getDefaultSupervisorCount({ target, hosts: hosts.length });
    const spec: ClusterSpec = { ...result.data, supervisors: { ...supervisors, count } };
    return (
      checkHosts(spec) ??
      checkNimbus(spec) ??
      checkScheduler(spec) ??
      checkServices(spec) ??
      checkIdleStop(spec) ??
      spec
    );
  }
  return result.error.issues.flatMap(explainServiceIssue).map((issue) => ({
    path: issue.path.filter((part): part is string | number => typeof part !== "symbol"),
    message: JSON.parse(issue.message) as Text,
  }));
}

/** Extracts the specific issues from a failed union, which would otherwise hide which key of a server is invalid. */
function explainServiceIssue(issue: z.core.$ZodIssue): z.core.$ZodIssue[] {
  if (issue.code !== "invalid_union" || issue.path[0] !== "services") return [issue];
  const ofKeys = (issue.errors[1] ?? []).filter(({ path }) => path.length > 0);
  return ofKeys.length === 0 ? [issue] : ofKeys.map((each) => ({ ...each, path: [...issue.path, ...each.path] }));
}

/** Moves the user and the port from `host` into their own keys. It is an issue if such a key has another value. */
function expandHost(entry: SshHostSpec, context: z.RefinementCtx): SshHostSpec {
  const parsed = parseHost(entry.host);
  if (parsed === null) context.addIssue({ code: "custom", message: hostMessage });
  for (const key of ["user", "port"] as const) {
    if (parsed?.[key] === undefined || entry[key] === undefined || parsed[key] === entry[key]) continue;
    const message = encodeMessage({
      en: `is ${entry[key]}, but "${entry.host}" specifies ${parsed[key]}; remove one of them`,
      zh: `为 ${entry[key]}，但“${entry.host}”指定的是 ${parsed[key]}；请删除其中一个`,
    });
    context.addIssue({ code: "custom", path: [key], message });
  }
  return { ...entry, ...parsed };
}

function checkServices(spec: ClusterSpec): readonly SchemaIssue[] | null {
  const issues = listExternalServers(spec.services).flatMap((server) => {
    const message = findServerMistake(spec, server);
    return message === null ? [] : [{ path: ["services", spec.services?.indexOf(server) ?? 0], message }];
  });
  return issues.length === 0 ? null : issues;
}

function checkIdleStop(spec: ClusterSpec): readonly SchemaIssue[] | null {
  if ((spec.idleStop ?? "off") === "off" || canStopWhenIdle(spec)) return null;
  const message = {
    en: "requires target: processes and at least one of storm-lab's own daemons, such as the UI",
    zh: "只适用于 target: processes，并且需要至少一个 storm-lab 自带的守护进程，例如 UI",
  };
  return [{ path: ["idleStop"], message }];
}

function checkNimbus(spec: ClusterSpec): readonly SchemaIssue[] | null {
  if (!needsMoreMachines(spec)) return null;
  const message = {
    en: "must be 1, because two Apache Storm nimbuses need two machines (target: ssh or containers)",
    zh: "必须是 1：两个 Apache Storm 的 nimbus 需要两台机器（target: ssh 或 containers）",
  };
  return [{ path: ["nimbus", "count"], message }];
}

function checkScheduler({ engine, storm }: ClusterSpec): readonly SchemaIssue[] | null {
  if (engine === "storm-lab" || findSchedulerFile(storm) === null) return null;
  const message = {
    en: "must be a Java class name, because Apache Storm's nimbus cannot run a TypeScript or JavaScript scheduler",
    zh: "必须是 Java 类名：Apache Storm 的 nimbus 不能运行 TypeScript 或 JavaScript 写的调度器",
  };
  return [{ path: ["storm", "storm.scheduler"], message }];
}

function checkHosts(spec: ClusterSpec): readonly SchemaIssue[] | null {
  const needed = countNodes(spec);
  const there = spec.hosts.length;
  if (!getTraits(spec).usesHostList || there >= needed) return null;
  const message = {
    en: `has ${pluralize(there, "host")}, but the cluster needs ${needed}: one for nimbus and one for each supervisor`,
    zh: `有 ${there} 台主机，集群需要 ${needed} 台：一台给 nimbus，每个 supervisor 一台`,
  };
  return [{ path: ["hosts"], message }];
}

/** Returns the JSON Schema of cluster.yaml, for editors. */
export function buildClusterJsonSchema(): unknown {
  const { properties, ...rest } = z.toJSONSchema(schema, { io: "input" });
  const zookeeper = { anyOf: [{ const: "apache" }, properties?.zookeeper] };
  const orString = (other: unknown) => ({ anyOf: [{ type: "string" }, other] });
  const withStringItems = (key: string) => {
    const list = properties?.[key] as { readonly items: unknown };
    return { ...list, items: orString(list.items) };
  };
  const hosts = { ...withStringItems("hosts"), type: ["array", "string"] };
  return { ...rest, properties: { ...properties, hosts, zookeeper, allow: withStringItems("allow") } };
}

function softwareSource(byDefault: string) {
  const error = encodeMessage({
    en: "must be a version such as 2.8.3, the path or URL of a .tar.gz file, or the absolute path of a folder",
    zh: "必须是版本号（例如 2.8.3）、.tar.gz 的路径或 URL，或文件夹的绝对路径",
  });
  return z
    .string(error)
    .regex(new RegExp(`${versionPattern.source}|^(?:https?:/)?/[\\w./:%+-]+$`), error)
    .default(byDefault);
}

function integer(min: number, max: number) {
  const error = encodeMessage({
    en: `must be an integer from ${min} to ${max}`,
    zh: `必须是 ${min} 到 ${max} 的整数`,
  });
  return z.int({ error }).min(min, { error }).max(max, { error });
}

function integerWithDefault(min: number, max: number, byDefault: number, meaning: string) {
  return integer(min, max).default(byDefault).describe(meaning);
}

function section<T extends z.ZodRawShape>(shape: T) {
  return z.strictObject(shape, { error: formatObjectIssue });
}

function formatObjectIssue(issue: { readonly code?: string; readonly keys?: readonly string[] }): string {
  if (issue.code !== "unrecognized_keys") return mapping;
  const keys = (issue.keys ?? []).map((key) => `"${key}"`).join(", ");
  return encodeMessage({ en: `contains unknown key ${keys}`, zh: `包含未知的键 ${keys}` });
}

/**
 * Formats an issue without naming unknown keys that have no value, because they may be part of a password. For example,
 * YAML parses `{password:abc}` as the key `password:abc`, and finds the key `bc` in `{password: a,bc}`.
 */
function formatServerIssue(issue: Parameters<typeof formatObjectIssue>[0] & { readonly input?: unknown }): string {
  if (!issue.keys?.some((key) => (issue.input as Record<string, unknown>)[key] === null))
    return formatObjectIssue(issue);
  return encodeMessage({
    en: "contains an unknown key with no value; put a space after each colon and quote the password",
    zh: "包含没有值的未知键；请在每个冒号后加空格，并给密码加上引号",
  });
}

/** Joins both languages in one string, since zod's messages are strings. */
function encodeMessage(text: Text): string {
  return JSON.stringify(text);
}
