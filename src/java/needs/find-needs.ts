/**
 * Finds which clients a program calls, and which files and databases it names. The analysis is heuristic. It ignores
 * addresses, which the agent observes at run time. This code is pure.
 */

import type { Server } from "../../services/index.ts";
import { findOtherService, jdbcClient, serverClients, springClass } from "./clients.ts";
import type { Constants } from "./constants.ts";

/** A file with an absolute path. */
export interface FileNeed {
  readonly path: string;
  /** How the code uses the file. `names` means that it only mentions the path, so the use is unknown. */
  readonly use: "reads" | "writes" | "names";
  readonly site: string;
}

export interface Needs {
  readonly servers: readonly Server[];
  /** The database names in the program's MySQL URLs. */
  readonly databases: readonly string[];
  readonly files: readonly FileNeed[];
  /** The data files or folders that the program probably decodes in Java's default charset. Paths may be relative. */
  readonly defaultCharsetFiles: readonly string[];
  /** The data files that the program may read as GBK, as the templates' `TextFile` does if they aren't UTF-8. */
  readonly gbkFiles: readonly string[];
  /** The names of services that storm-lab does not provide. */
  readonly others: readonly string[];
}

export interface ProgramFacts {
  /** The calls of the program's own code, such as `java/net/Socket.<init>:()V`. */
  readonly calls: readonly string[];
  readonly constants: readonly Constants[];
  /** Returns the result of `resolveSettings`. Called only if the program uses JDBC or Spring. */
  readonly readSettings: () => readonly string[];
  readonly hasMysqlDriver: boolean;
}

const jdbcUrl = /jdbc:\w+:[^\s"'<]*/g;
/** Captures the database name of a MySQL URL. */
const mysqlUrl = /^jdbc:(?:p6spy:|log4jdbc:)?(?:mysql|mariadb):(?:\/\/[^/]*\/([\w-]+))?/;
const absolutePath = /^(?:[A-Za-z]:[\\/]|\/(?:home|Users|root|opt|usr|var|tmp|mnt|data|export)\/)[^\p{Cc}*?]*$/u;
/** Matches paths that are probably local files, rather than znodes or HDFS paths. */
const likelyFile = /\.\w{1,10}$|^[A-Za-z]:|^\/(home|Users)\//;
const readingCall =
  /^java\/(io\/File(Reader|InputStream)\.|nio\/file\/Files\.(read|lines|newBufferedR|newIn))|FileUtils\.(read|list)|File\.list/;
const writingCall =
  /^java\/(io\/(File(Writer|OutputStream)|Print(Writer|Stream))\.<init>|nio\/file\/Files\.(write|newBufferedW|newOut))/;
/** Matches the calls that decode a file or a stream without being given a charset. */
const defaultCharsetCall =
  /^java\/(io\/(File|InputStream)Reader|util\/Scanner)\.<init>:\(Ljava\/(io\/\w+|nio\/file\/Path|(?<=FileReader.*)lang\/String);\)/;
/** A program that names such a charset is assumed to know the encoding of its files. */
const otherCharset = /^(utf-?16.*|unicode)$/i;
const gbkCharset = /^(gbk|gb_?2312|gb18030|(cp|ms|windows-)936)$/i;
/** Texts in these charsets are usually valid GBK too, so a program that tries GBK reads them without an error. */
const charsetLikeGbk = /^(big5.*|euc-?kr|(cp|ms|windows-)(949|950))$/i;
const listingCall = /^java\/(io\/File\.list|nio\/file\/Files\.(list|walk|newDirectoryStream))|FileUtils\.list/;
/** Excludes separators such as "." and "/", which would name a folder by accident. */
const dataFileOrFolder = /^[^\p{Cc}*?]*[\p{L}\d][^\p{Cc}*?]*$/u;
export const dataFile = /^[^\p{Cc}*?]+\.(txt|csv|tsv|log|dat|data|json)$/iu;

export function findNeeds({ calls, constants, readSettings, hasMysqlDriver }: ProgramFacts): Needs {
  const names = calls.map((call) => call.replaceAll("/", "."));
  const isNamed = (charset: RegExp): boolean => strings.some((text) => charset.test(text));
  const dataFiles = listDataFiles(
    constants,
    calls.some((call) => listingCall.test(call)) ? dataFileOrFolder : dataFile,
  );
  const uses = (client: RegExp) => names.some((name) => client.test(name));
  const strings = constants.flatMap(({ values }) => values);
  // Spring can connect using only its settings, with no JDBC call in the program.
  const texts = uses(jdbcClient) || uses(springClass) ? [...strings, ...readSettings()] : [];
  const urls = texts.flatMap((text) => text.replaceAll("\\:", ":").match(jdbcUrl) ?? []);
  const mysqlUrls = urls.map((url) => mysqlUrl.exec(url)).filter((url) => url !== null);
  const usesMysql = mysqlUrls.length > 0 || (urls.length === 0 && hasMysqlDriver && uses(jdbcClient));
  const signs = [...names, ...urls, ...strings.filter((text) => text.includes("://"))];
  return {
    servers: (Object.keys(serverClients) as Server[]).filter(
      (each) => uses(serverClients[each]) || (each === "mysql" && usesMysql),
    ),
    databases: [...new Set(mysqlUrls.flatMap(([, name]) => name ?? []))],
    files: [...new Map(constants.flatMap(listFiles).map((file) => [file.path, file])).values()],
    defaultCharsetFiles:
      calls.some((call) => defaultCharsetCall.test(call)) && ![otherCharset, gbkCharset, charsetLikeGbk].some(isNamed)
        ? dataFiles
        : [],
    gbkFiles: isNamed(gbkCharset) && !isNamed(charsetLikeGbk) ? dataFiles : [],
    others: [...new Set(signs.flatMap((sign) => findOtherService(sign) ?? []))],
  };
}

function listDataFiles(constants: readonly Constants[], pattern: RegExp): string[] {
  const strings = constants.flatMap(({ target, values }) => (writingCall.test(target) ? [] : values));
  return [...new Set(strings.filter((text) => pattern.test(text)))];
}

function listFiles({ target, values, site }: Constants): FileNeed[] {
  const [use = "names"] = [
    ...(readingCall.test(target) ? (["reads"] as const) : []),
    ...(writingCall.test(target) ? (["writes"] as const) : []),
  ];
  return values.flatMap((path) =>
    absolutePath.test(path) && (use === "reads" || likelyFile.test(path)) ? { path, use, site } : [],
  );
}
