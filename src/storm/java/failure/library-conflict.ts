/** Explains a library's call of a method that another library lacks. This code is pure. */
import type { JavaException } from "../java-exception.ts";
import type { Advice } from "./need-advice.ts";

/** Java 17 words the message as `'void a.B.m()'`, or as `a.B: method 'void <init>()' not found`. */
const missingMethod = /^(?:'\S+ ([\w$.]+)\.[\w$<>]+\(|([\w$.]+): method )/;

/** Apache Storm 2.8 has these libraries under their own names, and before the program's. */
const librariesOfStorm: Readonly<Record<string, string>> = {
  "org.yaml.snakeyaml.": "SnakeYAML",
  "com.fasterxml.jackson.": "Jackson",
  "com.esotericsoftware.kryo.": "Kryo",
  "com.codahale.metrics.": "Metrics",
};

/** Returns undefined for any other exception, and if the program's own code has made the call. */
export function adviseLibraryConflict(
  { type, message, frames }: JavaException,
  isOwn: (frame: string) => boolean,
): Advice | undefined {
  const [, quoted, named] = missingMethod.exec(message) ?? [];
  const owner = quoted ?? named;
  const [frame] = frames;
  if (type !== "NoSuchMethodError" || owner === undefined || frame === undefined || isOwn(frame)) return undefined;
  const caller = frame.replace(/\.[^.]*\(.*/, "");
  const library = Object.entries(librariesOfStorm).find(([prefix]) => owner.startsWith(prefix))?.[1];
  if (library !== undefined)
    return {
      why: {
        en: `${caller} needs another version of ${library} than the one that Apache Storm brings`,
        zh: `${caller} 需要的 ${library} 版本和 Apache Storm 自带的不同`,
      },
      hint: {
        en: `name a newer version of the library with ${caller} in pom.xml`,
        zh: `在 pom.xml 里改用 ${caller} 所在的库的较新版本`,
      },
    };
  return {
    why: {
      en: `two libraries do not fit each other: ${caller} needs another version of ${owner}`,
      zh: `两个库不匹配：${caller} 需要另一个版本的 ${owner}`,
    },
    hint: {
      en: `name the fitting version of the library with ${owner} in pom.xml; mvn dependency:tree shows the one that Maven has chosen`,
      zh: `在 pom.xml 里写明 ${owner} 所在的库的匹配版本；mvn dependency:tree 会显示 Maven 现在选的版本`,
    },
  };
}
