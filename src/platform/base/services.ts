/** Names the services that storm-lab can run beside a topology. This code is pure. */
import { type Hint, suggest } from "./hint.ts";

export const allServices = ["kafka", "redis", "mysql"] as const;

export type Service = (typeof allServices)[number];

export const serviceTitles: Readonly<Record<Service, string>> = { kafka: "Kafka", redis: "Redis", mysql: "MySQL" };

/** No other machine can reach a service. */
export const serviceHost = "127.0.0.1";

/**
 * Programs have the usual ports in their code, so a service never gets another one.
 * Old clients of Kafka ask its ZooKeeper.
 */
export const servicePorts = { kafka: 9092, redis: 6379, mysql: 3306, zookeeper: 2181 } as const;

/** Returns an address such as `127.0.0.1:9092`. */
export function getServiceAddress(server: keyof typeof servicePorts): string {
  return `${serviceHost}:${servicePorts[server]}`;
}

export function isService(name: string): name is Service {
  return allServices.some((service) => service === name);
}

const upCommands = { kafka: "storm-lab up --with kafka", redis: "storm-lab up --with redis" } as const;

/**
 * Returns the hint of an error about a server that does not answer.
 * There is none unless storm-lab could start it at this address.
 */
export function suggestService(service: keyof typeof upCommands, address: string): { readonly hint?: Hint } {
  const own = /^(?:\w+:\/\/(?:.*@)?)?(?:localhost|127\.0\.0\.1)(?::(\d+))?(?:\/\d*)?$/.exec(address);
  if (own === null || Number(own[1] ?? servicePorts[service]) !== servicePorts[service]) return {};
  const hint = suggest(
    {
      en: `if none runs here, add --with ${service} to local or dev; for other commands, {0}   starts it`,
      zh: `如果本机没有运行它，请给 local 或 dev 加上 --with ${service}；对其他命令，用 {0}   启动它`,
    },
    upCommands[service],
  );
  return { hint };
}
