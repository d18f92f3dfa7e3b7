/** Explains an import of a name that its module does not export. */
import type { StormLabError } from "../../../platform/base/index.ts";
import { topologyLoadError } from "./code-errors.ts";

export interface MissingExport {
  /** The importing file and line. */
  readonly location: string;
  readonly from: string;
  readonly name: string;
  /** The importing file's source with types stripped, or null if it is not TypeScript. */
  readonly stripped: string | null;
}

export function missingExportError({ location, from, name, stripped }: MissingExport, cause: Error): StormLabError {
  // Suggest a type-only import only if the name is never used as a value.
  const mayBeType = stripped !== null && !isUsedAsValue(stripped, name);
  return topologyLoadError({
    what: {
      en: `${location} imports ${name}, but "${from}" does not export ${name}`,
      zh: `${location} 导入了 ${name}，但“${from}”未导出 ${name}`,
    },
    why: {
      en: "the name is incorrect, or it refers to a type, which does not exist at run time",
      zh: "名称有误，或该名称是类型（类型在运行时不存在）",
    },
    hint: mayBeType
      ? {
          en: `correct the name; to import a type, use: import { type ${name} } from "${from}"`,
          zh: `请更正名称；导入类型请使用：import { type ${name} } from "${from}"`,
        }
      : { en: "correct the name or remove it", zh: "请更正或删除该名称" },
    cause,
  });
}

/** Ignores comments and string literals. */
function isUsedAsValue(code: string, name: string): boolean {
  const bare = code.replace(/"(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|\/\/.*|\/\*[\s\S]*?\*\//g, " ");
  const words: readonly string[] = bare.match(/[\p{ID_Continue}$]+/gu) ?? [];
  const imported = words.indexOf(name);
  const local = words[imported + 1] === "as" ? words[imported + 2] : name;
  return words.filter((word) => word === local).length > 1;
}
