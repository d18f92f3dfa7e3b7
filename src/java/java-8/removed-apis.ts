/** Explains the packages that JDK 8 included, and for which storm-lab supplies no library. This code is pure. */
import type { Text } from "../../platform/i18n/index.ts";

const advisePom = (artifact: string): Text => ({
  en: `add ${artifact} to the dependencies in pom.xml`,
  zh: `把 ${artifact} 写进 pom.xml 的 dependencies`,
});
const adviseUse = (name: string): Text => ({ en: `use ${name} instead`, zh: `请改用 ${name}` });

/** The first match counts. Source: JEP 260, 320 and 372, and the release notes of Oracle's JDK 11. */
const removedApis: ReadonlyArray<readonly [names: RegExp, hint: Text]> = [
  [/^javafx\.(util|beans|collections)\b/, advisePom("org.openjfx:javafx-base:17.0.13")],
  [/^javafx\./, advisePom("org.openjfx:javafx-controls:17.0.13")],
  [/^javax\.(jws|xml\.(ws|soap))\b/, advisePom("com.sun.xml.ws:jaxws-rt:2.3.7")],
  [/^(org\.omg|javax\.rmi\.CORBA)\b/, advisePom("org.glassfish.corba:glassfish-corba-orb:4.2.5")],
  [/^sun\.misc\.BASE64/, adviseUse("java.util.Base64")],
  [/^com\.sun\.image\.codec\b/, adviseUse("javax.imageio.ImageIO")],
  [/^jdk\.nashorn\b/, adviseUse("javax.script")],
];

/**
 * Returns the cause and the fix for a missing package or class, whose name has dots. Returns undefined if it is not a
 * known part of JDK 8.
 */
export function adviseRemovedApi(name: string): { readonly why: Text; readonly hint: Text } | undefined {
  const [, hint] = removedApis.find(([names]) => names.test(name)) ?? [];
  const why = {
    en: `Oracle JDK 8 included ${name}, but the Java version that Storm uses here does not`,
    zh: `Oracle JDK 8 自带 ${name}，但当前用于运行 Storm 的 Java 不包含它`,
  };
  return hint && { why, hint };
}

/** Like `adviseRemovedApi`, as one text. */
export function describeRemovedApi(name: string): Text | undefined {
  const { why, hint } = adviseRemovedApi(name) ?? {};
  return why && hint && { en: `${why.en}; ${hint.en}`, zh: `${why.zh}；${hint.zh}` };
}
