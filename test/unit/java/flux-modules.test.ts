import assert from "node:assert/strict";
import { it } from "node:test";
import { addFluxModules } from "../../../src/java/bridge/flux-modules.ts";
import { JarFile } from "../../../src/java/bridge/jar-file.ts";
import { encodeZip, listZipEntries, packFile } from "../../../src/platform/base/zip-archive.ts";

function createJar(files: Record<string, string>): JarFile {
  const bytes = encodeZip(new Map(Object.entries(files).map(([name, text]) => [name, packFile(Buffer.from(text))])));
  return new JarFile("a.jar", bytes, listZipEntries(bytes) ?? []);
}

it("the current Flux replaces the storm.py of an old Flux, but not the user's own", () => {
  const path = "resources/storm.py";
  const oldFlux = { "org/apache/storm/flux/wrappers/bolts/FluxShellBolt.class": "", [path]: "ids = map(lambda" };
  const readChange = (files: Record<string, string>) =>
    addFluxModules(
      { jar: createJar(files), changes: new Map(), classes: [] },
      [createJar(oldFlux)],
      createJar({ [path]: "current" }),
    )
      .changes.get(path)
      ?.toString();
  assert.equal(readChange({ "resources/upper.py": "" }), "current");
  assert.equal(readChange(oldFlux), "current");
  assert.equal(readChange({ ...oldFlux, [path]: "mine" }), undefined);
  assert.equal(readChange({ [path]: oldFlux[path] }), undefined);
});
