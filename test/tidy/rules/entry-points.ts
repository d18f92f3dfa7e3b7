/** Rules for imports between modules: they go to a module's index.ts, and only from modules that may import it. */
import { canImportInternals, findModule, getModuleName, isEntryPoint } from "../module-lookup.ts";
import { listImports, type Rule } from "../rule.ts";

export const entryPointRules: readonly Rule[] = [
  {
    name: "imports only the entry points that the table of modules allows",
    check: (file) => {
      const own = findModule(file.path);
      if (own === undefined) return [];
      return listImports(file).flatMap(({ target, line }) => {
        const other = target === undefined ? undefined : findModule(target);
        if (target === undefined || other === own) return [];
        if (other === undefined) {
          return target === "package.json" ? [] : [`line ${line}: ${target} belongs to no module`];
        }
        if (own.mayImport.includes(getModuleName(other))) return [];
        return [`line ${line}: ${own.path} may not import ${other.path}`];
      });
    },
    bad: [
      ["src/platform/base/a.ts", 'import { x } from "../../storm/topology/index.ts";'],
      ["src/storm/executor/a.ts", 'import type { X } from "../transport/index.ts";'],
      ["src/storm/topology/deep/a.ts", 'export { x } from "../../../zookeeper/index.ts";'],
      ["src/storm/transport/a.ts", 'const { x } = await import("../../cli/index.ts");'],
      ["src/platform/base/a.ts", 'import { x } from "../../../test/kit/index.ts";'],
      ["labs/word-count/a.ts", 'import { x } from "../../src/storm/topology/index.ts";'],
      ["src/platform/base/a.ts", 'type X = import("../../storm/topology/index.ts").X;'],
    ],
    good: [
      ["src/storm/topology/a.ts", 'import { x } from "../../platform/base/index.ts";'],
      ["src/platform/base/a.ts", 'import { x } from "./b.ts"; import "node:path";'],
      ["labs/word-count/a.ts", 'import { x } from "storm-lab"; import { y } from "./b.ts";'],
    ],
  },
  {
    name: "imports another module only through its entry point",
    check: (file) =>
      listImports(file).flatMap(({ target, line }) => {
        const other = target === undefined ? undefined : findModule(target);
        if (
          target === undefined ||
          other === undefined ||
          other === findModule(file.path) ||
          isEntryPoint(other, target)
        )
          return [];
        if (canImportInternals(file.path, other)) return [];
        return [`line ${line}: ${target} is not an entry point of ${other.path}: ${other.entryPoints.join(", ")}`];
      }),
    bad: [
      ["src/storm/topology/a.ts", 'import { x } from "../../platform/base/errors.ts";'],
      ["scripts/a.ts", 'import { x } from "../src/platform/base/errors.ts";'],
      ["bench/a.ts", 'import { x } from "../src/platform/base/errors.ts";'],
      ["test/unit/storm/topology/a.test.ts", 'import { x } from "../../../../src/platform/base/errors.ts";'],
      ["test/e2e/platform/base/a.test.ts", 'import { x } from "../../../../src/platform/base/errors.ts";'],
    ],
    good: [
      ["src/storm/transport/a.ts", 'import { x } from "../../platform/wire/tuple/index.ts";'],
      ["test/unit/platform/base/a.test.ts", 'import { x } from "../../../../src/platform/base/errors.ts";'],
      ["bench/a.ts", 'import { x } from "../src/platform/base/index.ts";'],
      ["bench/micro/a.ts", 'import { x } from "../../src/platform/base/errors.ts";'],
    ],
  },
  {
    name: "of a lab imports only packages and the lab's own files",
    check: (file) => {
      const folder = /^labs\/[^/]+\//.exec(file.path)?.[0];
      if (folder === undefined) return [];
      return listImports(file).flatMap(({ target, line }) =>
        target === undefined || target.startsWith(folder)
          ? []
          : [`line ${line}: ${target} is outside ${folder}, so a copy of the lab would not load; use storm-lab/lab`],
      );
    },
    bad: [
      ["labs/lock/checks/a.ts", 'import { x } from "../../zookeeper/checks/servers.ts";'],
      ["labs/lock/lab.ts", 'import type { X } from "../../src/lab.ts";'],
    ],
    good: [
      ["labs/lock/checks/a.ts", 'import { x } from "storm-lab/lab"; import { y } from "../starter/b.ts";'],
      ["labs/course.ts", 'import { lab } from "./lock/lab.ts";'],
    ],
  },
  {
    name: "is in a module, or in a folder for tests, scripts or benchmarks",
    check: ({ path }) => {
      const known =
        findModule(path) !== undefined ||
        ["bin", "bench", "scripts", "test"].some((folder) => path.startsWith(`${folder}/`));
      return known
        ? []
        : ["no row of the table of modules (test/tidy/modules.ts, docs/design/modules.md) has this folder"];
    },
    bad: [
      ["src/attic/a.ts", ""],
      ["src/loose.ts", ""],
    ],
    good: [
      ["src/platform/base/a.ts", ""],
      ["scripts/a.ts", ""],
      ["src/index.ts", ""],
    ],
  },
];
