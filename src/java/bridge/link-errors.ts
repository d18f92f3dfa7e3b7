/**
 * Explains what fails to link in a jar, which Storm the jar was built for, and how to fix the code. This code is pure.
 */

import { defineError, exitCodes } from "../../platform/base/index.ts";
import { basename } from "../../platform/base/paths.ts";
import type { Text } from "../../platform/i18n/index.ts";
import type { Reference } from "./class-file.ts";
import type { LinkProblem } from "./link-problems.ts";
import { findChange } from "./storm-changes.ts";

export interface LinkFacts {
  readonly jar: string;
  /** The Storm version in the jar's pom, or null if unknown. */
  readonly builtFor: string | null;
  /** The Storm version that will run the jar. */
  readonly stormVersion: string;
}

/** Setting this environment variable to `warn` turns link errors into warnings. */
export const linkCheckVariable = "STORM_LAB_LINK_CHECK";

const problemsShownMax = 5;
const primitives: Readonly<Record<string, string>> = {
  ...{ B: "byte", C: "char", D: "double", F: "float" },
  ...{ I: "int", J: "long", S: "short", Z: "boolean" },
};

export const linkError = defineError({
  code: "SL-JAR-LINK",
  meaning: {
    en: "A jar was built for a different Storm version and uses an API that the running version no longer provides or calls.",
    zh: "jar 是为其他版本的 Storm 构建的，使用了当前 Storm 已删除或不再调用的 API。",
  },
  hint: {
    en: `Make the suggested change and rebuild the jar for the running Storm version. If that code never runs, set \
STORM_LAB_LINK_CHECK=warn.`,
    zh: "按错误信息修改代码，再用当前的 Storm 重新构建 jar。如果那段代码不会运行，可设置 STORM_LAB_LINK_CHECK=warn。",
  },
  exitCode: exitCodes.preflight,
  describe: (facts: LinkFacts, problems: readonly LinkProblem[]) => {
    const { stormVersion } = facts;
    const file = basename(facts.jar);
    const built = formatBuiltFor(facts, problems);
    const list = formatProblems(problems);
    const steps = join(
      [
        ...pickExamples(problems).map(advise),
        { en: `use Storm ${stormVersion} in pom.xml`, zh: `在 pom.xml 里改用 Storm ${stormVersion}` },
        { en: "then run `mvn clean package`", zh: "然后运行 `mvn clean package`" },
      ].filter((step) => step !== null),
    );
    return {
      what: {
        en: `${file} was built for ${built.en} and does not work with Storm ${stormVersion}`,
        zh: `${file} 是为 ${built.zh} 构建的，无法在 Storm ${stormVersion} 上运行`,
      },
      why: list,
      hint: steps,
    };
  },
});

/** Formats the warning for link problems in code that may never run. */
export function formatLinkWarning({ jar, stormVersion }: LinkFacts, problems: readonly LinkProblem[]): Text {
  const file = basename(jar);
  const list = formatProblems(problems);
  return {
    en: `part of ${file} may fail with Storm ${stormVersion}: ${list.en}. If it does, use a version built for Storm ${stormVersion}`,
    zh: `${file} 的一部分在 Storm ${stormVersion} 上可能出错：${list.zh}。如果出错，请改用这部分适用于 Storm ${stormVersion} 的版本`,
  };
}

export function formatBundledStormWarning({ jar, stormVersion }: LinkFacts): Text {
  const file = basename(jar);
  const scope = "<scope>provided</scope>";
  return {
    en: `${file} bundles Apache Storm, but Storm ${stormVersion} is used instead. Add ${scope} to the Storm dependency in pom.xml`,
    zh: `${file} 中打包了 Apache Storm，但实际使用的是 Storm ${stormVersion}。请在 pom.xml 中为 Storm 依赖添加 ${scope}`,
  };
}

function formatBuiltFor({ builtFor, stormVersion }: LinkFacts, problems: readonly LinkProblem[]): Text {
  if (builtFor !== null && builtFor !== stormVersion) return { en: `Storm ${builtFor}`, zh: `Storm ${builtFor}` };
  const [last] = problems.flatMap((problem) => findChange(problem)?.lastVersion ?? []).sort();
  if (last === undefined) return { en: "a different Storm version", zh: "另一个版本的 Storm" };
  return { en: `Storm ${last} or older`, zh: `Storm ${last} 或更早的版本` };
}

/** Picks one example problem for each cause. */
function pickExamples(problems: readonly LinkProblem[]): LinkProblem[] {
  const groups = Map.groupBy(problems, (problem) => findChange(problem) ?? formatReference(problem.target));
  return [...groups.values()].flatMap((group) => group.slice(0, 1));
}

function formatProblems(problems: readonly LinkProblem[]): Text {
  const examples = pickExamples(problems);
  const more = examples.length - problemsShownMax;
  const rest = more > 0 ? [{ en: `and ${more} more`, zh: `另有 ${more} 处` }] : [];
  return join([...examples.slice(0, problemsShownMax).map(formatProblem), ...rest]);
}

function formatProblem({ kind, className, method, target }: LinkProblem): Text {
  const name = formatReference(target);
  const place = `${className.replaceAll("/", ".")}${method === null || method.name.startsWith("<") ? "" : `.${method.name}`}`;
  if (kind === "missing")
    return {
      en: `${place} uses ${name}, which does not exist in this version of Storm`,
      zh: `${place} 使用了 ${name}，但当前版本的 Storm 中不存在`,
    };
  if (kind === "unimplemented") return { en: `${place} does not implement ${name}`, zh: `${place} 没有实现 ${name}` };
  return {
    en: `${place} implements ${name}, which Storm never calls`,
    zh: `${place} 实现的 ${name} 不会被 Storm 调用`,
  };
}

/** Returns advice for a problem, or null if recompiling would give a clearer message. */
function advise(problem: LinkProblem): Text | null {
  const change = findChange(problem);
  const [, library] = /^org\/apache\/storm\/shade\/(.+)$/.exec(problem.target.owner) ?? [];
  if (change !== undefined || library === undefined) return change?.advice ?? null;
  const name = library.replaceAll("/", ".");
  return {
    en: `import ${name} and add its library to pom.xml`,
    zh: `改为 import ${name}，并在 pom.xml 里加上它所在的库`,
  };
}

/** Formats a class with its package, and a member as in `Utils.getInt(Object)`. */
function formatReference({ owner, name, descriptor }: Reference): string {
  if (name === "") return owner.replaceAll(/[/$]/g, ".");
  const simplify = (type: string) => type.slice(type.lastIndexOf("/") + 1).replaceAll("$", ".");
  const types = [...descriptor.slice(0, descriptor.indexOf(")") + 1).matchAll(/(\[*)(?:L([^;]+);|([A-Z]))/g)].map(
    ([, arrays = "", type, letter = ""]) =>
      `${type ? simplify(type) : primitives[letter]}${"[]".repeat(arrays.length)}`,
  );
  const member = name === "<init>" ? `new ${simplify(owner)}` : `${simplify(owner)}.${name}`;
  return descriptor.startsWith("(") ? `${member}(${types.join(", ")})` : member;
}

function join(texts: readonly Text[]): Text {
  return { en: texts.map(({ en }) => en).join("; "), zh: texts.map(({ zh }) => zh).join("；") };
}
