/** Tests which labs the gate verifies, in a small git repository. */
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { it } from "node:test";
import { listChangedLabs, planLabVerification } from "../../../scripts/ci/changed-labs.ts";
import { createTemporaryDirectory, onlyWithProgram, posixOnly, repositoryRoot } from "../../kit/index.ts";

it("lists the labs of a branch, or of the last commit, and those with new files", {
  skip: onlyWithProgram("git"),
}, async () => {
  await using folder = await createTemporaryDirectory();
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "user.name=A", "-c", "user.email=a@example.com", ...args], { cwd: folder.path });
  const write = (path: string) => {
    mkdirSync(dirname(folder.join(path)), { recursive: true });
    writeFileSync(folder.join(path), path);
  };
  const commit = (path: string) => {
    write(path);
    git("add", ".");
    git("commit", "-qm", path);
  };
  git("init", "-q");
  commit("labs/acker/lab.ts");
  assert.equal(listChangedLabs(folder.path), null);
  git("update-ref", "refs/remotes/origin/main", "HEAD");
  for (const path of ["labs/drpc/说明.md", "labs/course.ts", "labs/join/starter/a.ts"]) commit(path);
  assert.deepEqual(listChangedLabs(folder.path), ["drpc", "join"]);
  git("update-ref", "refs/remotes/origin/main", "HEAD");
  write("labs/lock/new.ts");
  assert.deepEqual(listChangedLabs(folder.path), ["join", "lock"]);
});

it("verifies a changed lab in both languages, and nothing for a removed one", { skip: posixOnly("env") }, () => {
  const [command = []] = planLabVerification(repositoryRoot, ["join"]);
  assert.deepEqual(command.slice(-3), [
    "e2e,interop",
    "test/e2e/labs/verify-graded.test.ts",
    "test/interop/labs/verify-join-soak.test.ts",
  ]);
  assert.deepEqual(planLabVerification(repositoryRoot, ["removed"]), []);
});
