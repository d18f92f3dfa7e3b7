/** Reads how far InnoDB has written its redo log to disk. That position only rises, even through a crash. */
import type { WriteCounter } from "../service-definition.ts";
import { createMysqlQuery } from "./query.ts";

/** The status variables of MariaDB and of MySQL 8.0.30, which every user may read. */
const statusQuery = `SHOW GLOBAL STATUS
  WHERE Variable_name IN ('Innodb_lsn_flushed', 'Innodb_redo_log_flushed_to_disk_lsn')`;

export const mysqlWriteCounter: WriteCounter = {
  read: async (runtime, endpoint) => {
    const query = createMysqlQuery(runtime, endpoint);
    const [[, status] = []] = await query(statusQuery);
    // An older MySQL shows the position only to a user with the PROCESS privilege.
    const position =
      status ?? /^Log flushed up to +(\d+)/m.exec((await query("SHOW ENGINE INNODB STATUS")).join())?.[1];
    if (position === undefined) throw new Error("InnoDB does not report the position of its log");
    return { counter: Number(position), activity: null };
  },
};
