/** Tests that the licence of each bundled package is distributed with the program. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { it } from "node:test";
import { collectLicences } from "../../scripts/binary/licences.ts";
import { repositoryRoot } from "../kit/index.ts";

it("dist/LICENSES covers each package that NOTICE lists", () => {
  const [, promised = ""] = readFileSync(join(repositoryRoot, "NOTICE"), "utf8").split("dist/LICENSES");
  const names = [...promised.matchAll(/^- (\S+)/gm)].map(([, name]) => name);
  const licences = readFileSync(join(repositoryRoot, "dist", "LICENSES"), "utf8");
  assert.deepEqual(
    names.filter((name) => !licences.includes(`=\n${name} `)),
    [],
  );
  assert.ok(names.length > 10);
});

it("a package without a licence file gets the standard text, or fails the build", (context) => {
  const folder = mkdtempSync(join(tmpdir(), "licences-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const collect = (license: string) => {
    writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "a", version: "1", author: "Ann", license }));
    return Buffer.from(collectLicences([folder])).toString();
  };
  assert.match(collect("MIT"), /Licence: MIT\nAuthor: Ann\n\nPermission is hereby granted/);
  assert.throws(() => collect("Other"), /a has no licence file/);
});
