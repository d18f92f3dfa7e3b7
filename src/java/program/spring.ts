/** Detects the classes that start Spring. This code is pure. */
import type { ClassFile } from "../bridge/class-file.ts";

const springStart = /^org\/springframework\/.*(SpringApplication(Builder)?\.run|ApplicationContext\.<init>)$/;

export function startsSpring(file: ClassFile): boolean {
  return file.constants.some((_, index) =>
    file.listReferences(index).some(({ owner, name }) => springStart.test(`${owner}.${name}`)),
  );
}
