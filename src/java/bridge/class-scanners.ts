/**
 * Finds the classes that list the class path with `URLClassLoader.getURLs`. Since Java 9, the system class loader is no
 * URLClassLoader, so they would silently find nothing. This code is pure.
 */
import type { Conversion } from "../rewriter/rewrite-classes.ts";

export const scannerConversion: Conversion = {
  methods: /^/,
  kind: "loader",
  target: {
    owner: "stormlab/bridge/ClassPathLoader",
    name: "view",
    descriptor: "(Ljava/lang/Object;)Ljava/lang/Object;",
  },
};

/** Spring and Tomcat have other ways to find classes. */
const unaffected = /^org\/(springframework|apache\/(catalina|tomcat|jasper))\//;

/** `path` is the class's name or its file in a jar. */
export function isClassScanner(path: string, bytes: Buffer): boolean {
  if (!bytes.includes("getURLs") || !bytes.includes("java/net/URLClassLoader") || unaffected.test(path)) return false;
  // A class that reads the property knows Java 9, except in Reflections, where that is another method.
  return !bytes.includes("java.class.path") || path.includes("/ClasspathHelper");
}
