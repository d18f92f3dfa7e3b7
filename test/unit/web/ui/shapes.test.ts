/** Tests the JSON validators, the route patterns, and Storm's formats for durations and numbers. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import * as z from "zod";
import { urlEncode } from "../../../../src/runtime/index.ts";
import { findSchemaError, integer, toJsonSchema } from "../../../../src/storm/client/ui-api/index.ts";
import {
  formatDecimals,
  formatGenericResources,
  formatUptime,
  formatWindow,
} from "../../../../src/web/ui/rest/format.ts";
import { matchPath } from "../../../../src/web/ui/rest/route.ts";

describe("a JSON validator", () => {
  const shape = z.strictObject({
    name: z.string(),
    size: integer.optional(),
    tags: z.array(z.enum(["a", "b"])),
    more: z.record(z.string(), z.number().nullable()),
  });

  it("reports the path of an invalid value and what is expected there", () => {
    const fault = (value: unknown) => findSchemaError(shape, value, "it");
    assert.equal(fault({ name: "x", tags: ["a"], more: { k: null, l: 1.5 } }), null);
    assert.equal(fault({ name: "x", size: 2, tags: [], more: {} }), null);
    assert.equal(fault({ tags: [], more: {} }), "it.name is missing");
    assert.equal(fault({ name: 1, tags: [], more: {} }), "it.name must be a string");
    assert.equal(fault({ name: "x", size: 1.5, tags: [], more: {} }), "it.size must be a whole number");
    assert.equal(fault({ name: "x", tags: ["c"], more: {} }), 'it.tags[0] must be "a" or "b"');
    assert.equal(fault({ name: "x", tags: [], more: { k: "v" } }), "it.more.k must be a number");
    assert.equal(fault({ name: "x", tags: [], more: {}, extra: 1 }), "it has no extra");
    assert.equal(fault(JSON.parse('{"name":"x","tags":[],"more":{},"__proto__":1}')), "it has no __proto__");
    assert.equal(fault([]), "it must be an object");
    assert.equal(findSchemaError(z.union([z.number(), z.enum(["N/A"])]), "n/a", "it"), 'it must be "N/A"');
  });

  it("yields the equivalent JSON Schema", () => {
    assert.deepEqual(toJsonSchema(shape), {
      type: "object",
      properties: {
        name: { type: "string" },
        size: { type: "integer" },
        tags: { type: "array", items: { type: "string", enum: ["a", "b"] } },
        more: { type: "object", additionalProperties: { type: ["number", "null"] } },
      },
      required: ["name", "tags", "more"],
      additionalProperties: false,
    });
  });
});

describe("a route pattern", () => {
  it("extracts parameters, and does not match empty or extra segments", () => {
    assert.deepEqual(matchPath("topology/{id}/kill/{wait}", ["topology", "a/b", "kill", "0"]), {
      id: "a/b",
      wait: "0",
    });
    assert.equal(matchPath("topology/{id}", ["topology", ""]), null);
    assert.equal(matchPath("topology/{id}", ["topology", "x", "y"]), null);
  });
});

describe("formatted durations, numbers and resources", () => {
  it("match those of Storm's UI", () => {
    const texts = [0, 5, 60, 3600, 93_784, 86_400].map(formatUptime);
    assert.deepEqual(texts, ["", "5s", "1m 0s", "1h 0m 0s", "1d 2h 3m 4s", "1d 0h 0m 0s"]);
    assert.deepEqual([formatWindow("600"), formatWindow(":all-time")], ["10m 0s", "All time"]);
    assert.deepEqual([formatDecimals(1.23456), formatDecimals(undefined)], ["1.235", "0"]);
    const resources = new Map(Object.entries({ net: 0.5, "memory.mb": 3, "gpu.count": 2 }));
    assert.equal(formatGenericResources(resources), "gpu.count=2.0 net=0.5");
    assert.equal(formatGenericResources(resources, new Map([["gpu.count", 2]])), "gpu.count=0.0 net=0.5");
    assert.equal(formatGenericResources(undefined), "");
    assert.equal(urlEncode("a b/ü(~)*-._"), "a+b%2F%C3%BC%28%7E%29*-._");
  });
});
