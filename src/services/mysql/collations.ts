/** Replaces the collations of MySQL 8, which MySQL 5.7 and MariaDB 10 lack. This code is pure. */

/** Of those that both servers have, this one is closest to MySQL 8's default. Their own makes all emoji equal. */
export const defaultCollation = "utf8mb4_unicode_520_ci";

/** The server runs what is inside a comment that begins with `!`. */
const quotedOrComment =
  /'[^'\\]*(?:\\.[^'\\]*)*'|"[^"\\]*(?:\\.[^"\\]*)*"|`[^`]*`|(?:#|--(?=\s))[^\n]*|\/\*(?!!).*?\*\//s;
const collation = /\b(?<keyword>COLLAT(?:E|ION_\w+)[\s=]+)['"`]?utf8mb4_\w*0900_(?<rules>\w+)['"`]?/;
const charset = /\b(?:SET\s+NAMES|CHARSET|CHAR(?:ACTER)?\s+SET)[\s=]+['"`]?utf8mb4\b['"`]?/;
/** SET CHARSET, LOAD DATA, INTO OUTFILE, CAST and CONVERT take no collation, and BINARY names one. */
const noCollationAfter = /(?:\bSET|\bBINARY|\bINTO\s+(?:TABLE|OUTFILE)\s+\S+|(?:\bAS|,)\s*CHAR\s*(?:\(\d+\))?)\s*$/i;
/** Other options of the same column or table may come first. */
const ownCollation = /^(?:'[^']*'|[^,;()'])*?(?:,\s*)?\b(?:COLLATE|BINARY)\b/i;
/** How many characters around a character set are searched. */
const contextLength = 500;

const token = new RegExp(`${quotedOrComment.source}|${collation.source}|(?<charset>${charset.source})`, "gis");

/**
 * Also gives the default collation to each `CHARSET=utf8mb4` without one, as MySQL 8 does: columns with different
 * collations cannot be compared. Strings, comments and line numbers stay as they are.
 */
export function replaceCollations(sql: string): string {
  return sql.replaceAll(token, (text, keyword?: string, rules?: string, charset?: string, at = 0) => {
    // Only a binary collation keeps apart what differs in case or accents.
    if (keyword !== undefined) return keyword + (rules?.toLowerCase() === "ai_ci" ? defaultCollation : "utf8mb4_bin");
    if (charset === undefined) return text;
    const before = sql.slice(Math.max(0, at - contextLength), at);
    const after = sql.slice(at + text.length, at + contextLength);
    const isComplete =
      noCollationAfter.test(before) || /\bCOLLATE\b[^,;()]*$/i.test(before) || ownCollation.test(after);
    return isComplete ? text : `${text} COLLATE ${defaultCollation}`;
  });
}
