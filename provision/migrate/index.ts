/** Moves a cluster between storm-lab and Apache Storm. The topologies, blobs and ZooKeeper data stay. */
export { type MigrateOptions, migrateCluster } from "./migrate.ts";
export { type Engine, titles } from "./migration.ts";
export type { MigrationPlan } from "./plan.ts";
export { migrationTexts } from "./texts.ts";
