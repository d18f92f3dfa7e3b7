/** The Java of a simulated node. */
import assert from "node:assert/strict";
import type { SupervisorOptions } from "../../../../src/storm/supervisor/index.ts";

export const java: NonNullable<SupervisorOptions["java"]> = {
  readVersions: async () => ({ usual: 21, older: 21 }),
  prepareServicesAgent: async () => [],
  followPermits: () => assert.fail("no topology of this test is from a lab"),
  prepareProgressAgent: async () => [],
  fetchPrograms: async () => ({
    java: "java",
    storm: "/storm",
    library: "lib",
    logging: "/log.xml",
    extension: "/ext",
    options: [],
    tuning: null,
  }),
  preparePath: async (folder) => folder,
  untar: async () => {},
  unzip: async () => {},
};
