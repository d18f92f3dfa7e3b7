/** Makes the statements that go to MariaDB. This code is pure. */
import { basename } from "../../platform/base/paths.ts";
import { replaceCollations } from "./collations.ts";
import { quoteMysqlName } from "./tables.ts";

export interface SqlFile {
  readonly path: string;
  readonly text: string;
}

/** mysqldump puts such a statement into a comment with a version. */
const otherEncoding =
  /^([ \t]*(?:\/\*!\d+ +)?SET +(?:NAMES +|CHARACTER +SET +|character_set_client *= *))(?!'?utf8)'?\w+'?(?: +COLLATE +'?\w+'?)?/gim;

/** Returns the text for the client. Each line keeps its number. */
export function prepareSql({ path, text }: SqlFile, database: string | null): string {
  const adapted = text
    // The databases of the program exist already.
    .replaceAll(/^(\s*CREATE\s+(?:DATABASE|SCHEMA)\s+)(?!\s|IF\b|\/\*)/gim, "$1IF NOT EXISTS ")
    // The text goes to the server in UTF-8, whichever encoding the file had.
    .replaceAll(otherEncoding, "$1utf8mb4");
  const name = chooseDatabase(path, database);
  return `${formatCreateDatabase(name)} USE ${quoteMysqlName(name)}; ${replaceCollations(adapted)}`;
}

/** Returns where the statements before a file's first USE go. `database` is null if the program names none. */
export function chooseDatabase(path: string, database: string | null): string {
  return database ?? basename(path).replace(/\.sql$/i, "");
}

export function formatCreateDatabase(name: string): string {
  return `CREATE DATABASE IF NOT EXISTS ${quoteMysqlName(name)};`;
}
