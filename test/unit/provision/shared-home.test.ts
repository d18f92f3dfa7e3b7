/** Checks which hosts get a subfolder of `home`, and what it is called. */
import assert from "node:assert/strict";
import { it } from "node:test";
import { defaultSpec } from "../../../provision/cluster/cluster-spec.ts";
import { assignSubfolders, type HomeReport } from "../../../provision/hosts/assign-subfolders.ts";

/** Returns the subfolders of the hosts a, b and c, whose reports differ from those of unshared hosts by `changes`. */
function assign(...changes: readonly Partial<HomeReport>[]) {
  const reports = ["a", "b", "c"].map((host, index): HomeReport => {
    const own = { machineId: host, hostName: `pc-${host}`, visibleIds: [host] };
    return { entry: { host }, existing: undefined, isInHome: false, ...own, ...changes[index] };
  });
  const spec = { ...defaultSpec, hosts: reports.map(({ entry }) => entry) };
  return assignSubfolders(spec, reports).hosts.map(({ subfolder }) => subfolder);
}

const shared = { visibleIds: ["a", "b"] };

it("gives a subfolder only to machines that share home with another machine, or already have one", () => {
  assert.deepEqual(assign({ isInHome: true }), [undefined, undefined, undefined]);
  assert.deepEqual(assign(shared), ["pc-a", "pc-b", undefined]);
  assert.deepEqual(assign({}, { machineId: "a", visibleIds: ["a"] }), [undefined, undefined, undefined]);
  assert.deepEqual(assign({}, {}, { existing: "pc-c" }), [undefined, undefined, "pc-c"]);
});

it("keeps the subfolders of machines with the same name apart, and that of a renamed machine unchanged", () => {
  const clone = { ...shared, hostName: "localhost" };
  assert.deepEqual(assign(clone, clone), ["localhost-a", "localhost-b", undefined]);
  assert.deepEqual(assign({ ...shared, entry: { host: "a", subfolder: "pc-b" } }), ["pc-b", "pc-b-b", undefined]);
});

it("refuses hosts that share a cluster which was installed for one of them", () => {
  assert.throws(() => assign({ ...shared, isInHome: true }, { isInHome: true }), { code: "SL-HOST-HOME-SHARED" });
});
