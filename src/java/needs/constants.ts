/** Lists the constant strings of a class with the calls that take them. This code is pure. */
import type { ClassFile, Member } from "../bridge/class-file.ts";

/** The constants passed to one call or assigned to one field. */
export interface Constants {
  /** The method or field, such as `java/io/FileReader.<init>`, or `example/Words.PATH`. */
  readonly target: string;
  readonly values: readonly string[];
  /** The location as `file:line`, or less precise if the class has no line numbers. */
  readonly site: string;
}

/** Matches configuration files that may contain a database URL, but not the default settings of bundled libraries. */
export const settingsFile =
  /^(?!META-INF\/|.*(log4j|logback|-default\.|pom\.xml)).*\.(properties|ya?ml|xml|conf|cfg|ini)$/;

/** These calls only wrap a constant, or join it with others. */
const wrapper =
  /^java\/(lang\/(StringBuilder\.|\w+\.valueOf)|util\/Arrays\.asList|io\/File\.<init>|nio\/file\/(Paths\.get|Path\.of))/;
/**
 * The opcodes that consume a constant: putstatic, putfield and the four invoke instructions. Source: JVM specification,
 * 6.5.
 */
const takingOpcodes = new Set([179, 181, 182, 183, 184, 185]);

export function listClassConstants(file: ClassFile): Constants[] {
  return [...file.members.values()].flatMap((member) => listMethodConstants(file, member));
}

function listMethodConstants(file: ClassFile, member: Member): Constants[] {
  const lines = file.listLines(member);
  const found: Constants[] = [];
  let values: string[] = [];
  let startAt = 0;
  const finish = (target: string) => {
    const line = lines.findLast(({ at }) => at <= startAt)?.line;
    const site = `${file.sourceFile ?? file.name}${line === undefined ? "" : `:${line}`}`;
    if (values.length > 0) found.push({ target, values, site });
    values = [];
  };
  for (const step of file.listInstructions(member)) {
    if (values.length === 0) startAt = step.at;
    for (const value of file.listStrings(step.index)) values.push(value);
    const [taker] = takingOpcodes.has(step.opcode) ? file.listReferences(step.index) : [];
    if (taker !== undefined && !wrapper.test(`${taker.owner}.${taker.name}`)) finish(`${taker.owner}.${taker.name}`);
  }
  finish(`${file.name}.${member.name}`);
  return found;
}
