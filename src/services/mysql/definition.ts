/** Defines the service MySQL. */
import type { ServiceDefinition } from "../service-definition.ts";

/** Debian's `-core` packages, which do not start a system service. */
const debs = "mariadb-server-core mariadb-client-core";

export const mysql: ServiceDefinition = {
  title: "MySQL",
  port: 3306,
  listenSetting: "my.cnf: bind-address",
  memoryMb: 120,
  contentUnit: { en: "table", zh: "表" },
  clientClasses: /^(com\.mysql|org\.mariadb)\./,
  hasLogin: true,
  loadsSql: true,
  accessNotice: {
    local: {
      en: "This MySQL accepts any user and password, from everybody on this machine.",
      zh: "这个 MySQL 接受任何用户名和密码，本机的所有人都能连接。",
    },
    hosts: {
      en: "This MySQL accepts any user and password, from everybody on the cluster's machines.",
      zh: "这个 MySQL 接受任何用户名和密码，集群各台机器上的所有人都能连接。",
    },
  },
  programs: {
    product: "MariaDB",
    // MariaDB comes first, since the pinned MySQL gets no security updates.
    servers: ["mariadbd", "mysqld"],
    clients: ["mariadb", "mysql"],
    needsClient: true,
    // Accept only MariaDB or the pinned MySQL, because MySQL 8 refuses connections with storm-lab's options.
    isUsable: (path) => /\/mariadb[^/]*$|\/packages\/mysql-5\.7\./.test(path),
    packageSet: "mysql",
    packages: { winget: "MariaDB.Server", "apt-get": debs, dnf: "mariadb-server", brew: "mariadb", debs },
    downloadPage: "https://mariadb.org/download/",
  },
  loadServer: async () => (await import("./server.ts")).mysqlServer,
  loadResults: async () => (await import("./results.ts")).readMysqlResults,
};
