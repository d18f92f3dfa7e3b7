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
      en: `${location} imports ${name}, but "${from}" has no ${name}`,
      zh: `${location} import 了 ${name}，但 "${from}" 里没有 ${name}`,
    },
    why: {
      en: "the name is wrong, or it is a type: types do not exist at run time",
      zh: "名字写错了，或它是一个类型：程序运行时没有类型",
    },
    hint: mayBeType
      ? {
          en: `correct the name; a type is imported by   import { type ${name} } from "${from}"`,
          zh: `改正这个名字；类型要写成   import { type ${name} } from "${from}"`,
        }
      : { en: "correct the name, or leave it out", zh: "改正或去掉这个名字" },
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
