/** The project's topic in Kafka, and its table in MySQL. */
import {
  type CheckContext,
  type LabCluster,
  labUnfinishedError,
  type Observation,
  type StepResult,
} from "storm-lab/lab";
import type { Request } from "./log.ts";
import type { Row } from "./trial-log.ts";

export const topology = "access-log";
export const database = "access_log";
export const table = "page_stats";
const topic = "access-log";
const columns = ["page", "pv", "uv"];
const callTimeoutMs = 60_000;
const rowsMax = 1000;

export async function checkServices({ cluster }: CheckContext): Promise<StepResult> {
  const expected = {
    en: `Kafka has topic "${topic}", and MySQL has database ${database}`,
    zh: `Kafka 里有 topic ${topic}，MySQL 里有数据库 ${database}`,
  };
  const missing = await prepareServices(cluster);
  return { met: missing === null, expected, seen: missing ?? expected, where: "storm-lab status" };
}

/** Creates the topic and the database. Returns what is missing, or null. */
export async function prepareServices(cluster: LabCluster): Promise<Observation | null> {
  const services = await cluster.openServices();
  const needed = ["kafka", "mysql"] as const;
  const absent = needed.filter((service) => !cluster.hasService(service));
  if (absent.length > 0)
    return {
      reason: "missing-services",
      en: `the cluster's services do not include ${absent.join(" and ")}`,
      zh: `集群的服务里还没有 ${absent.join(" 和 ")}`,
    };
  const silent = await services.findSilent(needed);
  if (silent.length > 0)
    return {
      reason: "no-response",
      en: `no response from ${silent.join(" and ")}`,
      zh: `${silent.join(" 和 ")} 没有响应`,
    };
  await services.createTopics([topic]);
  await services.createDatabases([database]);
  if (await services.hasDatabase(database)) return null;
  return {
    reason: "missing-database",
    en: `database ${database} does not exist on your MySQL server. Create it there`,
    zh: `你自己的 MySQL 里没有数据库 ${database}，请先创建它`,
  };
}

/** Throws SL-KAFKA-WRITE and SL-LAB-UNFINISHED. */
export async function sendLog(cluster: LabCluster, log: readonly Request[]): Promise<void> {
  const options = { topic, rate: null, signal: AbortSignal.timeout(callTimeoutMs) };
  const sent = await (await cluster.openServices()).sendLines([log.map(({ line }) => line)], options);
  if (sent < log.length) throw labUnfinishedError({ en: "sending the log", zh: "发送日志" });
}

/** Throws SL-SERVICE-QUERY. */
export async function query(cluster: LabCluster, sql: string, timeoutMs = callTimeoutMs) {
  return (await cluster.openServices()).queryMysql(sql, timeoutMs);
}

/** Returns null if the table exists, and has the specified columns. */
export async function findTableFault(cluster: LabCluster): Promise<Observation | null> {
  const found = await query(
    cluster,
    `SELECT LOWER(column_name) FROM information_schema.columns WHERE table_schema = '${database}' AND table_name = '${table}'`,
  );
  if (found.length === 0)
    return {
      reason: "missing-table",
      en: `table ${table} does not exist in database ${database} yet`,
      zh: `数据库 ${database} 里还没有表 ${table}`,
    };
  const missing = columns.find((column) => !found.flat().includes(column));
  return missing === undefined
    ? null
    : {
        reason: "missing-column",
        en: `table ${table} has no column "${missing}"`,
        zh: `表 ${table} 缺少 ${missing} 列`,
      };
}

/** Returns the rows of one trial. */
export async function readRows(cluster: LabCluster, tag: string): Promise<Row[]> {
  const rows = await query(
    cluster,
    `SELECT ${columns} FROM ${database}.${table} WHERE page LIKE '/${tag}/%' LIMIT ${rowsMax}`,
  );
  return rows.map(([page, pv, uv]) => ({ page: page ?? "", pv: Number(pv), uv: Number(uv) }));
}
