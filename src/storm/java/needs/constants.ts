/**
 * Lists the constants of a program with the names that they stand beside: in its classes, and in its settings.
 * This code is pure.
 */
import type { ClassFile, Member } from "../link/class-file.ts";

/** Constants that go to one call, one field, or one key of a file. */
export interface Constants {
  /** Such as `java/net/Socket.<init>`, `example/RedisUtil.HOST`, or `redis.host`. */
  readonly target: string;
  readonly values: readonly (string | number)[];
  /** `file:line`, or less if the class has no lines. */
  readonly site: string;
}

/** Such a file may have the address of a service. Libraries in a jar have files with their defaults. */
export const settingsFile =
  /^(?!META-INF\/|.*(log4j|logback|-default\.|pom\.xml)).*\.(properties|ya?ml|xml|conf|cfg|ini)$/;

/** These calls only wrap a constant, or join it with others. */
const wrapper =
  /^java\/(lang\/(StringBuilder\.|\w+\.valueOf)|util\/Arrays\.asList|io\/File\.<init>|nio\/file\/(Paths\.get|Path\.of))/;
/** Source: JVM specification, 6.5. These are putstatic, putfield, and the four kinds of calls. */
const takingOpcodes = new Set([179, 181, 182, 183, 184, 185]);

export function listClassConstants(file: ClassFile): Constants[] {
  return [...file.members.values()].flatMap((member) => listMethodConstants(file, member));
}

/** `name`: that of the file. The keys of YAML get those above them in front. */
export function listSettings(name: string, text: string): Constants[] {
  const parents: { readonly indent: number; readonly key: string }[] = [];
  const lines = text.replaceAll(/<!--[\s\S]*?-->/g, (comment) => comment.replaceAll(/[^\n]/g, "")).split("\n");
  return lines.flatMap((line, index): Constants[] => {
    const site = `${name}:${index + 1}`;
    if (/^\s*([#!;]|\/\/|$)/.test(line)) return [];
    if (name.endsWith(".xml")) return [{ target: line, values: line.split(/["'<>]/).map((part) => part.trim()), site }];
    const [, blanks = "", key = "", value = ""] = /^(\s*)(?:- |([\w.-]+)\s*[=:])(.*)/.exec(line) ?? [];
    while (key !== "" && (parents.at(-1)?.indent ?? -1) >= blanks.length) parents.pop();
    if (key !== "") parents.push({ indent: blanks.length, key });
    const plain = value.replaceAll(/["'[\]]|\\(?=[:=])|\s#.*/g, "").trim();
    const target = `${name} ${parents.map((parent) => parent.key).join(".")}`;
    return plain === "" ? [] : [{ target, values: [/^\d+$/.test(plain) ? Number(plain) : plain], site }];
  });
}

function listMethodConstants(file: ClassFile, member: Member): Constants[] {
  const lines = file.listLines(member);
  const found: Constants[] = [];
  let values: (string | number)[] = [];
  let startAt = 0;
  const finish = (target: string) => {
    const line = lines.findLast(({ at }) => at <= startAt)?.line;
    const site = `${file.sourceFile ?? file.name}${line === undefined ? "" : `:${line}`}`;
    if (values.length > 0) found.push({ target, values, site });
    values = [];
  };
  for (const step of [...file.listInstructions(member), ...file.listShorts(member)].sort((a, b) => a.at - b.at)) {
    if (values.length === 0) startAt = step.at;
    for (const value of "value" in step ? [step.value] : file.listStrings(step.index)) values.push(value);
    const [taker] = "opcode" in step && takingOpcodes.has(step.opcode) ? file.listReferences(step.index) : [];
    if (taker !== undefined && !wrapper.test(`${taker.owner}.${taker.name}`)) finish(`${taker.owner}.${taker.name}`);
  }
  finish(`${file.name}.${member.name}`);
  return found;
}
