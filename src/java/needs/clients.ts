/** Identifies a service by its client's classes. Class names in this file use dots. This code is pure. */
import { type Server, tabulateServices } from "../../services/index.ts";

/** The clients of the servers that storm-lab provides. */
export const serverClients: Readonly<Record<Server, RegExp>> = {
  zookeeper: /^(org\.apache\.(zookeeper|curator)|org\.I0Itec|com\.netflix\.curator)\./,
  ...tabulateServices(({ clientClasses }) => clientClasses),
};

const jdbcLibraries = "mchange|zaxxer|druid|jdbc|ibatis|mybatis|baomidou|hibernate|dbcp2?|dbutils|activerecord";
/** Matches JDBC calls, which do not identify a particular database. */
export const jdbcClient = new RegExp(
  String.raw`^(javax?\.sql\.(?!Date|Time)|(com|org)\.(\w+\.)*(${jdbcLibraries})\.|cn\.hutool\.db\.)`,
);

export const springClass = /^org\.springframework\.(boot|context)\./;

/** `client` matches the start of a call, of a frame, or of a URL. */
const otherServices: Readonly<Record<string, { readonly client: RegExp; readonly ports?: readonly number[] }>> = {
  HBase: { client: /^(org\.apache\.((hadoop|storm)\.hbase|phoenix)\.|org\.hbase\.|jdbc:phoenix:)/ },
  HDFS: { client: /^(org\.apache\.(hadoop\.(fs\.FileSystem|hdfs\.|net\.)|storm\.hdfs\.)|hdfs:\/\/)/, ports: [8020] },
  Hive: { client: /^(org\.apache\.(storm\.)?hive\.|jdbc:hive)/, ports: [9083] },
  MongoDB: { client: /^(com|org\.apache\.storm)\.mongodb\./, ports: [27_017] },
  Elasticsearch: { client: /^(org\.(apache\.storm\.)?elasticsearch|io\.searchbox)\./, ports: [9200, 9300] },
  Solr: { client: /^org\.apache\.(storm\.)?solr\./, ports: [8983] },
  Cassandra: { client: /^(com\.datastax|org\.apache\.storm\.cassandra|me\.prettyprint)\./, ports: [9042, 9160] },
  InfluxDB: { client: /^(org|com)\.influxdb\./, ports: [8086] },
  Memcached: { client: /^net\.(spy\.memcached|rubyeye\.xmemcached)\./, ports: [11_211] },
  RabbitMQ: { client: /^(com|io\.latent\.storm)\.rabbitmq\./, ports: [5672] },
  ActiveMQ: { client: /^org\.apache\.activemq\./, ports: [61_616] },
  RocketMQ: { client: /^(com\.alibaba|org\.apache(\.storm)?)\.rocketmq\./, ports: [9876] },
  MQTT: { client: /^org\.(eclipse\.paho|fusesource\.mqtt|apache\.storm\.mqtt)\./, ports: [1883] },
  "Redis Cluster": { client: /^redis\.clients\.jedis\.JedisCluster\.<init>|\.JedisClusterConfig\$Builder\./ },
  "Redis Sentinel": { client: /^redis\.clients\.jedis\.JedisSentinelPool\.<init>/ },
  PostgreSQL: { client: /^(org\.postgresql\.|jdbc:postgresql:)/ },
  Oracle: { client: /^(oracle\.(jdbc|net)\.|jdbc:oracle:)/ },
  "SQL Server": { client: /^(com\.microsoft\.sqlserver\.|jdbc:sqlserver:)/ },
  Twitter: {
    client: /^(twitter4j\.(Twitter(Stream|Factory|Base|Impl)|(internal\.http\.)?HttpClient)|com\.twitter\.hbc\.)/,
  },
};

/** Returns the name of a service that storm-lab does not provide, or null. `sign`: a call, a frame or a URL. */
export function findOtherService(sign: string, port = 0): string | null {
  const entries = Object.entries(otherServices);
  const found =
    entries.find(([, { client }]) => client.test(sign)) ?? entries.find(([, { ports }]) => ports?.includes(port));
  return found?.[0] ?? null;
}

/** Returns true for a class in the client of a provided service, or in that client's dependencies. */
export function isClientClass(name: string): boolean {
  return name.startsWith("scala.") || [jdbcClient, ...Object.values(serverClients)].some((client) => client.test(name));
}
