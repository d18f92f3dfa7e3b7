/** Loads each service's code on demand. That code uses the definitions, so the definitions cannot refer to it. */
import type { Service } from "./index.ts";
import type { ServiceLoader } from "./service-definition.ts";

export const serviceLoaders: Readonly<Record<Service, ServiceLoader>> = {
  kafka: {
    loadServer: async () => (await import("./kafka/server.ts")).kafkaServer,
    loadWriteCounter: async () => (await import("./kafka/write-counter.ts")).kafkaWriteCounter,
  },
  redis: {
    loadServer: async () => (await import("./redis/server.ts")).redisServer,
    loadActivity: async () => (await import("./redis/activity.ts")).readRedisActivity,
    loadResults: async () => (await import("./redis/results.ts")).readRedisResults,
    loadWriteCounter: async () => (await import("./redis/write-counter.ts")).redisWriteCounter,
  },
  mysql: {
    loadServer: async () => (await import("./mysql/server.ts")).mysqlServer,
    loadResults: async () => (await import("./mysql/results.ts")).readMysqlResults,
    loadWriteCounter: async () => (await import("./mysql/write-counter.ts")).mysqlWriteCounter,
  },
};
