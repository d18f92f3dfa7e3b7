/** Defines the service Redis. */
import type { ServiceDefinition } from "../service-definition.ts";

export const redis: ServiceDefinition = {
  title: "Redis",
  port: 6379,
  blockOffset: 99,
  formatRefusal: (message) => Buffer.from(`-ERR ${message}\r\n`),
  listenSetting: "redis.conf: bind",
  memoryMb: 10,
  contentUnit: { en: "key", zh: " key" },
  clientClasses:
    /^(redis\.clients|io\.lettuce|org\.redisson|org\.apache\.storm\.redis|org\.springframework\.data\.redis)\./,
  hasLogin: true,
  programs: {
    product: "Redis",
    servers: ["redis-server"],
    clients: ["redis-cli"],
    needsClient: false,
    // storm-lab's states need this version. CentOS 7's repositories have 3.2, and winget's `Redis.Redis` is 3.0.
    version: { pattern: / v=(\d+)/, min: 6 },
    packageSet: "redis",
    packages: {
      winget: "taizod1024.redis-windows-fork",
      "apt-get": "redis-server",
      dnf: "redis",
      brew: "redis",
      debs: "redis-server redis-tools",
      conda: "redis-server",
    },
    downloadPage: "https://github.com/redis-windows/redis-windows/releases",
  },
};
