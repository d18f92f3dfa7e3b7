/** The rule for paths and hosts that exist on only one machine. */
import type { Rule } from "../rule.ts";
import { findMatchingLines } from "./language.ts";

/** The parts are joined here, so that this file does not break its own rule. */
const machinePaths = ["/wo", "rk/"].join("");
const rootPaths = ["/ro", "ot/"].join("");

/** Texts that are data, such as word lists and the text that is counted. */
const isData = (path: string): boolean => /\.txt$/.test(path);

export const bannedTextRules: readonly Rule[] = [
  {
    name: "contains no path of a developer's machine and no host of a package registry",
    check: ({ path, text }) => [
      ...findMatchingLines(
        text,
        new RegExp(`(^|[\\s"'\`(=:])(${machinePaths}|${rootPaths}|/home/\\w+/|/Users/\\w+/)`),
        "a path of one machine",
      ),
      ...(isData(path) ? [] : findMatchingLines(text, /\bregistry\.[a-z0-9-]+\.[a-z]{2,}/, "a registry's host name")),
      ...(path.endsWith("package-lock.json")
        ? findMatchingLines(text, /"resolved":/, "an address that other machines may not have")
        : []),
    ],
    bad: [
      ["docs/a.md", `See ${machinePaths}main.`],
      ["src/platform/base/a.ts", `const a = "${rootPaths}x";`],
      ["src/platform/base/a.ts", `const a = "/home/${"somebody"}/x";`],
      ["package-lock.json", `"re${"solved"}": "https://x"`],
      ["docs/a.md", `from registry.${"example"}.org`],
    ],
    good: [["docs/a.md", "work/main and node_modules/root/ and ../error-registry.ts"]],
  },
];
