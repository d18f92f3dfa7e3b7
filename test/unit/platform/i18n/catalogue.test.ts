import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { suggest } from "../../../../src/platform/base/index.ts";
import { type Catalogue, createTranslator, fillText, type TextKey } from "../../../../src/platform/i18n/index.ts";

const texts = {
  done: { en: "done", zh: "完成" },
  code: { en: "write { a: 1 }", zh: "写 { a: 1 }" },
  awaited: { en: "waits for {name}", zh: "等待{name}" },
  slots: { en: "{count|slot}", zh: "{host} 的 {count} 个 slot" },
  entries: { en: "{count|entry is|entries are} left", zh: "还剩 {count} 项" },
} as const satisfies Catalogue;
const t = createTranslator(texts, "en");

describe("a template", () => {
  it("gets its values, each in the language of the text", () => {
    assert.deepEqual(fillText(texts.awaited, { name: { en: "a host", zh: "主机" } }), {
      en: "waits for a host",
      zh: "等待主机",
    });
    assert.equal(createTranslator(texts, "zh")("slots", { count: 1, host: "a" }), "a 的 1 个 slot");
  });

  it("leaves braces in code samples and in substituted values unchanged", () => {
    assert.equal(t("code"), "write { a: 1 }");
    assert.equal(t("awaited", { name: "{name} $&" }), "waits for {name} $&");
  });

  it("uses the singular for a count of 1, and the plural otherwise", () => {
    assert.deepEqual(
      [0, 1, 2].map((count) => t("slots", { count, host: "a" })),
      ["0 slots", "1 slot", "2 slots"],
    );
    assert.deepEqual(
      [1, 2].map((count) => t("entries", { count })),
      ["1 entry is left", "2 entries are left"],
    );
  });
});

describe("the compiler", () => {
  it("rejects a missing, a misspelt and an unused value", () => {
    // @ts-expect-error the values are missing
    assert.equal(t("awaited"), "waits for {name}");
    // @ts-expect-error the value is called name
    t("awaited", { topology: "wc" });
    // @ts-expect-error the value may be undefined
    t("awaited", { name: ["wc"].at(0) });
    // @ts-expect-error the Chinese text needs host
    t("slots", { count: 1 });
    // @ts-expect-error the text has no values
    t("done", { name: "wc" });
    // @ts-expect-error the value is called name
    fillText(texts.awaited, { nmae: "wc" });
  });

  it("requires the values of every text that a key may refer to", () => {
    const keys: TextKey<typeof texts, "name">[] = ["done", "awaited"];
    assert.deepEqual(
      keys.map((key) => t(key, { name: "wc" })),
      ["done", "waits for wc"],
    );
    // @ts-expect-error one of them needs name
    for (const key of keys) t(key);
    // @ts-expect-error this text needs count
    keys.push("entries");
  });

  it("refuses a catalogue whose templates it cannot read", () => {
    const widened = { awaited: { en: "waits for {name}", zh: "等待{name}" } };
    // @ts-expect-error the catalogue is not written as const
    assert.equal(createTranslator(widened, "en")("awaited"), "waits for {name}");
  });

  it("refuses a hint that lacks a command", () => {
    // @ts-expect-error the second command is missing
    assert.equal(suggest({ en: "{0} or {1}", zh: "{0} 或 {1}" }, "ls").en, "ls or {1}");
  });
});
