/** Explains the exceptions caused by a library rather than by the program. This code is pure. */

import { adviseRemovedApi } from "../java-8/removed-apis.ts";
import { findOtherService } from "../needs/clients.ts";
import type { Advice } from "./advice.ts";
import type { JavaException } from "./java-exception.ts";
import { adviseOtherService } from "./need-advice.ts";

/** Java 17 words the message as `'void a.B.m()'`, or as `a.B: method 'void <init>()' not found`. */
const missingMethod = /^(?:'\S+ ([\w$.]+)\.[\w$<>]+\(|([\w$.]+): method )/;
const missingClass = /^(NoClassDefFoundError|ClassNotFoundException)$/;
/** Errors of libraries that use JDK internals, which Java 17 has made inaccessible, removed or (for String) changed. */
const refusedByJava =
  /does not ("opens|export) |^sun[./](misc|reflect)[./]|AppClassLoader cannot be cast|\[B cannot be cast to class \[C/;

/** Libraries that Apache Storm 2.8 includes unshaded, ahead of the program's jars on the class path. */
const librariesOfStorm: Readonly<Record<string, RegExp>> = {
  SnakeYAML: /^org\.yaml\.snakeyaml\./,
  Jackson: /^com\.fasterxml\.jackson\.(core|databind|annotation)\./,
  Kryo: /^com\.esotericsoftware\.(kryo|shaded)\./,
  Metrics: /^com\.codahale\.metrics\.[A-Z]/,
};

/** The last release of each line of Storm before 2. */
const lastReleases = ["0.9.7", "0.10.2", "1.0.6", "1.1.3", "1.2.4"];

/** Advises on a missing library class or method, or a library that needs an older Java. Otherwise returns undefined. */
export function adviseLibraryConflict(
  { type, message, frames }: JavaException,
  isOwn: (frame: string) => boolean,
  findLibrary: (className: string) => string | null = () => null,
): Advice | undefined {
  const removed = missingClass.test(type) ? adviseRemovedApi(message.replaceAll("/", ".")) : undefined;
  if (removed !== undefined) return removed;
  const frame = frames.find((each) => !isOfJava(each));
  if (frame === undefined) return undefined;
  const caller = getClassName(frame);
  if (refusedByJava.test(message)) return adviseJava(caller);
  const [, quoted, named] = (type === "NoSuchMethodError" && missingMethod.exec(message)) || [];
  const owner = missingClass.test(type) ? message.replaceAll("/", ".") : (quoted ?? named);
  if (owner === undefined) return undefined;
  const [library] = Object.entries(librariesOfStorm).find(([, classes]) => classes.test(owner)) ?? [];
  if (library !== undefined)
    return {
      why: {
        en: `${caller} needs a different version of ${library} from the one bundled with Apache Storm`,
        zh: `${caller} 需要的 ${library} 版本和 Apache Storm 自带的不同`,
      },
      hint: isOwn(frame)
        ? {
            en: `update ${frame} to work with the current ${library}`,
            zh: `请修改 ${frame}，使其适配当前版本的 ${library}`,
          }
        : {
            en: `in pom.xml, use a newer version of the library that contains ${caller}`,
            zh: `在 pom.xml 里改用 ${caller} 所在的库的较新版本`,
          },
    };
  if (isOwn(frame) || (missingClass.test(type) && findLibrary(owner) === null)) return undefined;
  return {
    why: {
      en: `two libraries are incompatible: ${caller} needs a different version of ${owner}`,
      zh: `两个库不匹配：${caller} 需要另一个版本的 ${owner}`,
    },
    hint: {
      en:
        `in pom.xml, specify a compatible version of the library that contains ${owner}; run \`mvn dependency:tree\` to ` +
        "see which version Maven chose",
      zh: `请在 pom.xml 中为 ${owner} 所在的库指定兼容的版本；运行 \`mvn dependency:tree\` 查看 Maven 当前选用的版本`,
    },
  };
}

/**
 * Advises on an exception from the client of a service that storm-lab does not provide. Otherwise returns undefined.
 */
export function adviseOtherClient(
  chain: readonly JavaException[],
  isOwn: (frame: string) => boolean,
): Advice | undefined {
  // Skip ClassNotFoundException, which has its own advice, and SQL errors, which show that the server was reached.
  if (/^ClassNotFoundException$|SQL/.test(chain.at(-1)?.type ?? "")) return undefined;
  const [name] = chain.toReversed().flatMap(({ message, frames }) => {
    // The client may call back into the program; an exception thrown there is not the client's fault.
    const ownIndex = frames.findIndex(isOwn);
    const signs = [...frames.slice(0, ownIndex < 0 ? undefined : ownIndex), ...message.split(" ").slice(-1)];
    return signs.flatMap((sign) => findOtherService(sign) ?? []);
  });
  return name === undefined ? undefined : adviseOtherService(name);
}

/** Explains a stack trace without program frames. Returns undefined unless a library threw the exception. */
export function adviseLibraryFault(
  chain: readonly JavaException[],
  findLibrary: (className: string) => string | null,
): Advice | undefined {
  const frame = chain.at(-1)?.frames.find((each) => !isOfJava(each));
  const [, name, version = ""] = /^(.+?)-(\d.*)\.jar$/.exec((frame && findLibrary(getClassName(frame))) ?? "") ?? [];
  if (name === undefined) return undefined;
  const line = `${version.split(".", 2).join(".")}.`;
  const last = (name.startsWith("storm-") && lastReleases.find((each) => each.startsWith(line))) || `${line}x`;
  const check = {
    en: "if the message mentions one of your settings, check that setting",
    zh: "如果错误信息提到了你的配置，请检查该配置",
  };
  return {
    why: {
      en: `the exception was thrown inside library ${name} ${version}, and the stack trace includes none of the program's classes`,
      zh: `异常在库 ${name} ${version} 内部抛出，调用栈中没有程序自身的类`,
    },
    hint:
      last === version
        ? check
        : {
            en: `${check.en}. Otherwise use the latest release of that series in pom.xml: ${name} ${last}`,
            zh: `${check.zh}。否则请在 pom.xml 里改用这个系列的最后一个版本：${name} ${last}`,
          },
  };
}

function adviseJava(caller: string): Advice {
  return {
    why: {
      en: `${caller} uses an internal Java 8 API, but Apache Storm requires Java 17 or later`,
      zh: `${caller} 用到了 Java 8 的内部实现，而 Apache Storm 需要 Java 17 或更新的版本`,
    },
    hint: {
      en: "use a newer version of that library in pom.xml, or run the project in your IDE with JDK 8",
      zh: "在 pom.xml 里改用它所在的库的较新版本，或者在 IDE 里用 JDK 8 运行这个项目",
    },
  };
}

function isOfJava(frame: string): boolean {
  return /^(java|jdk|sun)\./.test(frame);
}

function getClassName(frame: string): string {
  return frame.replace(/\.[^.]*\(.*/, "");
}
