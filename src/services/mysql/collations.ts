/** Replaces the collations of MySQL 8, which MySQL 5.7 and MariaDB 10 lack. This code is pure. */
import { quotedOrComment } from "./sql-dialect.ts";

/** The closest match to MySQL 8's default that both servers support. Their own default treats all emoji as equal. */
export const defaultCollation = "utf8mb4_unicode_520_ci";

const collation = /\b(?<keyword>COLLAT(?:E|ION_\w+)[\s=]+)['"`]?utf8mb4_\w*0900_(?<rules>\w+)['"`]?/;
const charset = /\b(?:SET\s+NAMES|CHARSET|CHAR(?:ACTER)?\s+SET)[\s=]+['"`]?utf8mb4\b['"`]?/;
/**
 * Matches the SQL before a character set that must not get a collation. SET CHARSET, LOAD DATA, INTO OUTFILE, CAST and
 * CONVERT accept none, and BINARY already implies one.
 */
const noCollationAfter = /(?:\bSET|\bBINARY|\bINTO\s+(?:TABLE|OUTFILE)\s+\S+|(?:\bAS|,)\s*CHAR\s*(?:\(\d+\))?)\s*$/i;
/** Matches an explicit collation later in the same column or table definition. */
const ownCollation = /^(?:'[^']*'|[^,;()'])*?(?:,\s*)?\b(?:COLLATE|BINARY)\b/i;
/** How many characters around a character set are searched. */
const contextLength = 500;

const token = new RegExp(`${quotedOrComment.source}|${collation.source}|(?<charset>${charset.source})`, "gis");

/**
 * Replaces unsupported collations. Also gives the default collation to each `CHARSET=utf8mb4` without one, as MySQL 8
 * does: columns with different collations cannot be compared. Strings, comments and line numbers stay as they are.
 */
export function replaceCollations(sql: string): string {
  return sql.replaceAll(token, (text, keyword?: string, rules?: string, charset?: string, at = 0) => {
    // Only a binary collation distinguishes case and accents.
    if (keyword !== undefined) return keyword + (rules?.toLowerCase() === "ai_ci" ? defaultCollation : "utf8mb4_bin");
    if (charset === undefined) return text;
    const before = sql.slice(Math.max(0, at - contextLength), at);
    const after = sql.slice(at + text.length, at + contextLength);
    const isComplete =
      noCollationAfter.test(before) || /\bCOLLATE\b[^,;()]*$/i.test(before) || ownCollation.test(after);
    return isComplete ? text : `${text} COLLATE ${defaultCollation}`;
  });
}
