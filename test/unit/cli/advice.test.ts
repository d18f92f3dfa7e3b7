import assert from "node:assert/strict";
import { it } from "node:test";
import { adaptAdvice } from "../../../src/cli/advice.ts";

it("advice names the executable in each command, but not in sentences or paths", () => {
  const adapt = (text: string) => adaptAdvice(text, () => "/a/storm-lab");
  assert.equal(
    adapt("storm-lab down && storm-lab up；用storm-lab ps。"),
    "/a/storm-lab down && /a/storm-lab up；用/a/storm-lab ps。",
  );
  for (const text of ["storm-lab starts it", "/a/storm-lab up", ".\\storm-lab up"]) assert.equal(adapt(text), text);
});
