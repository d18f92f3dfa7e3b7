/** Tests which of the doctor's findings are shown when one of them explains the others. */
import assert from "node:assert/strict";
import { it } from "node:test";
import type { Finding } from "../../../../provision/doctor/finding.ts";
import { withoutSymptoms } from "../../../../provision/doctor/root-cause.ts";

function createFinding(code: Finding["code"], on: string | null, isRootCause = false): Finding {
  return { code, on, isRootCause, severity: "error", values: {}, where: "", fix: null, safe: null };
}

it("puts a full disk first, and drops only what that disk explains", () => {
  const full = createFinding("SL-DOCTOR-HOST-FULL", "node2");
  const stopped = createFinding("SL-DOCTOR-CLUSTER-STOPPED", null, true);
  const elsewhere = createFinding("SL-DOCTOR-HOST-HOME", "node3");
  const explained = [createFinding("SL-DOCTOR-HOST-HOME", "node2"), createFinding("SL-DOCTOR-DISK", "node2")];
  assert.deepEqual(withoutSymptoms([...explained, elsewhere, full, stopped]), [full, stopped, elsewhere]);
});
