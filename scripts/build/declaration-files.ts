/**
 * Reads the `.d.ts` files that the compiler emits. It relies on their layout: each statement or member starts a line,
 * and each level is indented by four spaces. This code is pure.
 */
import { dirname, join } from "../../src/platform/base/paths.ts";

/** A top-level declaration, or a member of a class or an interface. */
export interface Declaration {
  /** Empty for an import, a re-export, and a call or index signature. */
  readonly name: string;
  /** The doc comment without its delimiters. */
  readonly comment: string;
  /** The code without `export` and `declare`. For a class or an interface, it ends before the body. */
  readonly code: string;
  /** The members, excluding private and internal ones. */
  readonly members: readonly Declaration[];
}

/** All declarations of one name, such as the overloads of a function. */
export interface Definition {
  readonly name: string;
  readonly path: string;
  readonly declarations: readonly Declaration[];
}

/** An optional doc comment, a line that is not indented, and the lines that continue it. */
const statement = /^(?:\/\*\*((?:(?!\*\/)[\s\S])*)\*\/\n)?([^\s/].*(?:\n[ }\])].*)*)/gm;
const keywords = /^(?:(?:abstract|class|const|function|get|interface|protected|readonly|set|static|type) )*/;

export class DeclarationFiles {
  readonly #texts: ReadonlyMap<string, string>;
  readonly #parsed = new Map<string, readonly Declaration[]>();

  /** `texts` has the text of each file by its path. */
  constructor(texts: ReadonlyMap<string, string>) {
    this.#texts = texts;
  }

  /** Returns the comment at the top of a file. */
  readSummary(path: string): string {
    return this.#parse(path)[0]?.comment ?? "";
  }

  /** Returns what an entry point re-exports. Throws if a name has no declaration. */
  listExports(path: string): Definition[] {
    const names = this.#parse(path).flatMap(({ code }) => [...parseNames(code).keys()]);
    return names.map((name) => {
      const definition = this.find(path, name);
      if (definition === undefined) throw new Error(`${path} exports ${name}, whose declaration was not found`);
      return { ...definition, name };
    });
  }

  /** Follows imports and re-exports from the file `path`. Returns undefined for a global name, or one of a package. */
  find(path: string, name: string): Definition | undefined {
    const declarations = this.#parse(path).filter((declaration) => declaration.name === name);
    if (declarations.length > 0) return { name, path, declarations };
    for (const { code } of this.#parse(path)) {
      const source = / from "(\.[^"]+)\.ts";$/.exec(code)?.[1];
      if (source === undefined) continue;
      const original = code.includes("* from") ? name : parseNames(code).get(name);
      const found = original === undefined ? undefined : this.find(join(dirname(path), `${source}.d.ts`), original);
      if (found !== undefined) return found;
    }
    return undefined;
  }

  #parse(path: string): readonly Declaration[] {
    const parsed = this.#parsed.get(path) ?? parseDeclarations((this.#texts.get(path) ?? "").replaceAll("\r\n", "\n"));
    this.#parsed.set(path, parsed);
    return parsed;
  }
}

function parseDeclarations(text: string): Declaration[] {
  return [...text.matchAll(statement)].map(([, comment = "", source = ""]) => {
    const whole = source.replace(/^(export )?(declare )?/, "");
    const [, code = whole, body = ""] =
      /^((?:abstract class|class|interface) [\s\S]*?) \{\n((?: .*\n)*)\}$/.exec(whole) ?? [];
    return {
      name: /^(?!import )(\w+|\[Symbol\.\w+\])/.exec(code.replace(keywords, ""))?.[0] ?? "",
      comment: comment.replace(/^ \* ?/gm, "").trim(),
      code,
      members: parseDeclarations(body.replace(/^ {4}/gm, "")).filter(isPublic),
    };
  });
}

function isPublic({ code, comment }: Declaration): boolean {
  return !/^(private |#)/.test(code) && !comment.includes("@internal");
}

/** Maps each name in the braces of an import or a re-export to its name in the other file. */
function parseNames(code: string): Map<string, string> {
  const names = code.matchAll(/(\w+)(?: as (\w+))?(?=,| \})/g);
  return new Map([...names].map(([, original = "", alias = original]) => [alias, original]));
}
