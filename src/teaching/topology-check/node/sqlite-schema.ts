/** Reads the schema of a user's SQLite file from a copy, because opening the original would create files next to it. */
import { createTemporaryFolder, type Runtime, readBytesIfExists } from "../../../runtime/index.ts";
import { isEntriesTable, SqliteConnection } from "../../../runtime/real/foreign-code.ts";
import type { SchemaReader } from "./storage.ts";

const schemaQuery = "SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite%'";

/** Returns a reader that caches each file's schema. A missing file has no tables. */
export function createSchemaReader(runtime: Runtime): SchemaReader {
  const schemas = new Map<string, Promise<readonly string[]>>();
  return (path) => {
    const schema = schemas.get(path) ?? readSchema(runtime, path);
    schemas.set(path, schema);
    return schema;
  };
}

async function readSchema(runtime: Runtime, path: string): Promise<readonly string[]> {
  const { fs } = runtime;
  if ((await fs.stat(path)) === null) return [];
  await using folder = await createTemporaryFolder(runtime, "storm-lab-check-");
  for (const suffix of ["", "-wal"]) {
    const bytes = await readBytesIfExists(fs, path + suffix);
    if (bytes !== null) await fs.writeFile(`${folder.path}/copy${suffix}`, bytes);
  }
  const connection = new SqliteConnection(`${folder.path}/copy`);
  const [rows] = connection.run([[schemaQuery]]) as { readonly sql: string }[][];
  connection.close();
  return (rows ?? []).map(({ sql }) => sql).filter((sql) => !isEntriesTable(sql));
}
