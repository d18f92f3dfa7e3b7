import assert from "node:assert/strict";
import { it } from "node:test";
import { suggestService } from "../../../../src/platform/base/index.ts";

it("`--with` is suggested only if it would start the service at the address that the program uses", () => {
  assert.deepEqual(suggestService("kafka", 9092, "localhost:9092").hint?.commands, ["storm-lab up --with kafka"]);
  for (const address of ["redis://127.0.0.1:6379/0", "redis://localhost"])
    assert.match(suggestService("redis", 6379, address).hint?.en ?? "", /add --with redis to `local`/);
  for (const address of ["localhost:9093", "node1:9092"]) assert.deepEqual(suggestService("kafka", 9092, address), {});
});
