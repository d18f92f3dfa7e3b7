/** Names the services that storm-lab can run beside a topology. This code is pure. */

export const allServices = ["kafka", "redis", "mysql"] as const;

export type Service = (typeof allServices)[number];

export const serviceTitles: Readonly<Record<Service, string>> = { kafka: "Kafka", redis: "Redis", mysql: "MySQL" };

/** No other machine can reach a service. */
export const serviceHost = "127.0.0.1";

/** Programs have the usual ports in their code, so a service never gets another one. Old clients of Kafka ask its ZooKeeper. */
export const servicePorts = { kafka: 9092, redis: 6379, mysql: 3306, zookeeper: 2181 } as const;

/** Returns an address such as `127.0.0.1:9092`. */
export function getServiceAddress(server: keyof typeof servicePorts): string {
  return `${serviceHost}:${servicePorts[server]}`;
}

export function isService(name: string): name is Service {
  return allServices.some((service) => service === name);
}
