/** Loads .sql files in two steps, so that a command that is rejected in between changes nothing. */
import { guessedDatabaseError } from "../errors.ts";
import type { ServiceCalls } from "../service-client.ts";
import { type DatabaseInfo, requireLoaded } from "./sql-files.ts";
import { chooseDatabase, findGuessedDatabase, listNamedDatabases, type SqlFile } from "./sql-text.ts";
import { quoteMysqlName } from "./tables.ts";

/** Disposing of it before `commit` undoes what `stageSql` has done. */
export interface StagedSql extends AsyncDisposable {
  /**
   * The databases whose existing tables the files may change. If there are any, the files have only been tried on a
   * copy. Otherwise they are loaded already, so that a program's `main` finds its tables.
   */
  readonly occupied: readonly string[];
  /** The tables in which `commit` deletes or changes rows, such as `shop.orders`. */
  readonly overwritten: readonly string[];
  /** Throws SL-SERVICE-STATEMENT if the data has changed since the trial, and a statement fails. */
  commit(): Promise<void>;
}

const undoTimeoutMs = 60_000;

/** Returns the databases with tables that the files refer to. `databases` are the program's, most likely first. */
export function listOccupied(
  existing: readonly DatabaseInfo[] | null,
  files: readonly SqlFile[],
  databases: readonly string[],
): string[] {
  return listReferred(existing ?? [], files, databases).flatMap(({ name, isEmpty }) => (isEmpty ? [] : name));
}

/**
 * Creates the program's `databases`, and prepares to load each file into the one that `chooseDatabase` selects. Throws
 * SL-SERVICE-DATABASE if such a database is a guess and has tables, SL-SERVICE-STATEMENT and SL-SERVICE-SQL.
 */
export async function stageSql(
  client: ServiceCalls,
  files: readonly SqlFile[],
  databases: readonly string[],
): Promise<StagedSql> {
  const before = await client.listDatabases();
  const occupied = listOccupied(before, files, databases);
  for (const file of files) {
    const guessed = findGuessedDatabase(file, databases);
    if (guessed !== null && occupied.includes(guessed.toLowerCase())) throw guessedDatabaseError(file.path, guessed);
  }
  const referred = listReferred(before ?? [], files, databases);
  const isDeferred = occupied.length > 0;
  const load = async () => {
    for (const file of files) requireLoaded(file, await client.loadSql(file, chooseDatabase(file, databases)));
  };
  let isCommitted = false;
  const undo = async () => {
    if (isCommitted || before === null) return;
    const loaded = isDeferred ? [] : files;
    const chosen = loaded.flatMap((file) => [chooseDatabase(file, databases), ...listNamedDatabases(file, databases)]);
    const names = new Set([...databases, ...chosen].map((name) => name.toLowerCase()));
    const created = ((await client.listDatabases()) ?? []).filter(
      ({ name }) => names.has(name) && !before.some((each) => each.name === name),
    );
    const statements = [
      ...created.map(formatDrop),
      ...(isDeferred ? [] : referred).map((each) => `${formatDrop(each)} ${each.definition};`),
    ];
    if (statements.length > 0) await client.queryMysql(statements.join("\n"), undoTimeoutMs);
  };
  await using onFailure = new AsyncDisposableStack();
  onFailure.defer(undo);
  const overwritten = isDeferred
    ? await client.trySql({ files, databases, copied: referred.map(({ name }) => name) })
    : [];
  await client.createDatabases(databases);
  if (!isDeferred) await load();
  onFailure.move();
  const commit = async () => {
    isCommitted = true;
    if (isDeferred) await load();
  };
  return { occupied, overwritten, commit, [Symbol.asyncDispose]: undo };
}

function listReferred(
  existing: readonly DatabaseInfo[],
  files: readonly SqlFile[],
  databases: readonly string[],
): DatabaseInfo[] {
  const names = new Set(files.flatMap((file) => listNamedDatabases(file, databases)).map((name) => name.toLowerCase()));
  return existing.filter(({ name }) => names.has(name));
}

function formatDrop({ name }: DatabaseInfo): string {
  return `DROP DATABASE IF EXISTS ${quoteMysqlName(name)};`;
}
