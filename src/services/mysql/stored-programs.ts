/** Reads the triggers, procedures and functions of a server. */
import { type MysqlQuery, quoteMysqlName } from "./tables.ts";

export interface StoredProgram {
  readonly database: string;
  /** The type with the quoted name. */
  readonly target: string;
}

/** Lists triggers in the order in which they fire. */
export async function listStoredPrograms(query: MysqlQuery): Promise<StoredProgram[]> {
  const rows = await query(`SELECT type, db, name FROM mysql.proc;
    SELECT 'TRIGGER', trigger_schema, trigger_name FROM information_schema.triggers ORDER BY action_order;`);
  return rows.map(([type, database, name]) => ({
    database: `${database}`,
    target: `${type} ${quoteMysqlName(`${database}`, `${name}`)}`,
  }));
}

/** Returns the statements that create the program. */
export async function readStoredProgram(query: MysqlQuery, { database, target }: StoredProgram): Promise<string> {
  const [[, mode, create] = []] = await query(`SHOW CREATE ${target}`);
  return `USE ${quoteMysqlName(database)}; SET sql_mode = '${mode}'; ${removeDefiner(`${create}`)}`;
}

/** Without grant tables, the server reports an empty definer for `CURRENT_USER`, but does not accept one. */
export function removeDefiner(definition: string): string {
  return definition.replace(/ DEFINER=`[^`]*`(?:@`[^`]*`)?/, "");
}
