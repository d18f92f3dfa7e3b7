/** Builds the statements that the server runs at every start, so that they also apply to existing data. */
import { dirname } from "../../platform/base/paths.ts";
import { type FileSystem, readTextIfExists } from "../../runtime/index.ts";
import { defaultCollation } from "./collations.ts";
import { isMariaDb } from "./server-args.ts";

/**
 * Makes MariaDB report an id for every collation. This is done in SQL with errors ignored, because older releases would
 * refuse to start with the equivalent command-line option.
 */
const numberAllCollations = `BEGIN NOT ATOMIC DECLARE CONTINUE HANDLER FOR SQLEXCEPTION BEGIN END;
  SET GLOBAL old_mode = CONCAT(@@old_mode, ',NO_NULL_COLLATION_IDS'); END`;

/**
 * A server with the old TIMESTAMP rules gave a table's second such column the zero date as its default. MySQL 8's mode
 * would refuse every insert that omits that column, so zero dates stay allowed while there is such a table.
 */
const keepOldTablesWritable = `SET GLOBAL sql_mode = IF(
  EXISTS (SELECT 1 FROM information_schema.columns
    WHERE table_schema NOT IN ('mysql', 'sys', 'information_schema', 'performance_schema')
    AND column_default LIKE '%0000-00-00%'),
  REPLACE(@@GLOBAL.sql_mode, 'NO_ZERO_DATE,', ''), @@GLOBAL.sql_mode)`;

/** Returns the text for `--init-file`, which takes one statement a line. `program`: the path of the server. */
export async function buildInitSql(fs: FileSystem, program: string): Promise<string> {
  const statements = [
    // MariaDB's own definition of mysql.proc has a zero date.
    "SET SESSION sql_mode = ''",
    "CREATE DATABASE IF NOT EXISTS mysql",
    (await readRoutinesTable(fs, program)) ?? formatRoutinesTable(isMariaDb(program)),
    // DROP FUNCTION needs this table, because it also searches the native functions listed there.
    `CREATE TABLE IF NOT EXISTS mysql.func (name CHAR(64) PRIMARY KEY, ret TINYINT NOT NULL, dl CHAR(128) NOT NULL,
      type ENUM('function', 'aggregate') NOT NULL) ENGINE = MyISAM COLLATE = utf8_bin`,
    // Set this in SQL. A command-line option would change the handshake, so old Connector/J would not detect utf8mb4.
    `SET GLOBAL collation_server = ${defaultCollation}`,
    keepOldTablesWritable,
    // Connector/J 5.1.27 cannot connect if SHOW COLLATION has a row without an id.
    ...(isMariaDb(program) ? [numberAllCollations] : []),
  ];
  return statements.map((statement) => `${statement.replaceAll(/\s+/g, " ")};\n`).join("");
}

/**
 * The server keeps procedures and functions in mysql.proc, whose columns change between releases.
 * Returns its definition from MariaDB's installation script, or null if there is no such script.
 */
async function readRoutinesTable(fs: FileSystem, program: string): Promise<string | null> {
  if (!isMariaDb(program)) return null;
  const home = dirname(dirname((await fs.realPath(program)) ?? program));
  for (const folder of ["share/mariadb", "share/mysql", "share"])
    for (const product of ["mariadb", "mysql"]) {
      const script = await readTextIfExists(fs, `${home}/${folder}/${product}_system_tables.sql`);
      const definition = script?.match(/^CREATE TABLE IF NOT EXISTS proc (\([^;]+);/m)?.[1];
      if (definition !== undefined) return `CREATE TABLE IF NOT EXISTS mysql.proc ${definition}`;
    }
  return null;
}

/**
 * Defines mysql.proc for servers without an installation script: the pinned MySQL, and a MariaDB copied into an image.
 * Both validate each column's type. Source: "mysql.proc Table" in the documentation of MariaDB. MariaDB runs a comment
 * `M!VERSION` from that version on.
 */
function formatRoutinesTable(isMariaDb: boolean): string {
  const modes = `REAL_AS_FLOAT PIPES_AS_CONCAT ANSI_QUOTES IGNORE_SPACE
    ${isMariaDb ? "IGNORE_BAD_TABLE_OPTIONS" : "NOT_USED"} ONLY_FULL_GROUP_BY NO_UNSIGNED_SUBTRACTION NO_DIR_IN_CREATE
    POSTGRESQL ORACLE MSSQL DB2 MAXDB NO_KEY_OPTIONS NO_TABLE_OPTIONS NO_FIELD_OPTIONS MYSQL323 MYSQL40 ANSI
    NO_AUTO_VALUE_ON_ZERO NO_BACKSLASH_ESCAPES STRICT_TRANS_TABLES STRICT_ALL_TABLES NO_ZERO_IN_DATE NO_ZERO_DATE
    INVALID_DATES ERROR_FOR_DIVISION_BY_ZERO TRADITIONAL NO_AUTO_CREATE_USER HIGH_NOT_PRECEDENCE NO_ENGINE_SUBSTITUTION
    PAD_CHAR_TO_FULL_LENGTH ${isMariaDb ? "EMPTY_STRING_IS_NULL SIMULTANEOUS_ASSIGNMENT TIME_ROUND_FRACTIONAL" : ""}`;
  return `CREATE TABLE IF NOT EXISTS mysql.proc (
    db CHAR(64) BINARY,
    name CHAR(64),
    type ENUM(${quoteWords("FUNCTION PROCEDURE")}),
    specific_name CHAR(64) NOT NULL,
    language ENUM('SQL') NOT NULL,
    sql_data_access ENUM(${quoteWords("CONTAINS_SQL NO_SQL READS_SQL_DATA MODIFIES_SQL_DATA")}) NOT NULL,
    is_deterministic ENUM('YES', 'NO') NOT NULL DEFAULT 'NO',
    security_type ENUM('INVOKER', 'DEFINER') NOT NULL DEFAULT 'DEFINER',
    param_list BLOB NOT NULL,
    returns LONGBLOB NOT NULL,
    body LONGBLOB NOT NULL,
    definer CHAR /*M!100600 VARYING */ (93) NOT NULL,
    created TIMESTAMP NOT NULL DEFAULT NOW(),
    modified TIMESTAMP NOT NULL DEFAULT NOW(),
    sql_mode SET(${quoteWords(modes)}) NOT NULL,
    comment TEXT NOT NULL,
    character_set_client CHAR(32),
    collation_connection CHAR(32),
    db_collation CHAR(32),
    body_utf8 LONGBLOB,
    ${isMariaDb ? "aggregate ENUM('NONE', 'GROUP') NOT NULL," : ""}
    PRIMARY KEY (db, name, type)
  ) ENGINE = ${isMariaDb ? "Aria" : "MyISAM"} CHARSET = utf8 COLLATE = utf8_general_ci`;
}

function quoteWords(words: string): string {
  return `'${words.trim().replaceAll(/\s+/g, "', '")}'`;
}
