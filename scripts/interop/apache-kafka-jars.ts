/** Gets the Kafka that `--with kafka` runs, once for all tests of a machine. */
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createRealRuntime } from "../../src/runtime/index.ts";
import { getSoftware, resolveKafka } from "../../src/software/index.ts";

/** Returns the folder that contains `lib`. */
export async function fetchKafka(): Promise<string> {
  const kafka = resolveKafka(join(tmpdir(), "storm-lab-apache-kafka"));
  await getSoftware(createRealRuntime({ name: "fetch-kafka", self: { command: [] } }), kafka);
  return kafka.home;
}
