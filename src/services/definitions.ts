/** Lists the services that storm-lab can run beside a topology, by their names after `--with`. */
import { kafka } from "./kafka/definition.ts";
import { mysql } from "./mysql/definition.ts";
import { redis } from "./redis/definition.ts";

export const definitions = { kafka, redis, mysql };
