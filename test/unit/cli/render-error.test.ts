/** Checks that every error has three lines: what, why, and what to try. */

import assert from "node:assert/strict";
import { describe, it } from "node:test";
import { getExitCode, renderError } from "../../../src/cli/render-error.ts";
import {
  AssertionFailure,
  exitCodes,
  findErrorJson,
  fromErrorData,
  StormLabError,
  suggest,
  toErrorData,
  verbatim,
} from "../../../src/platform/base/index.ts";
import { createRecordedTerminal } from "./recorded-terminal.ts";

const busy = new StormLabError({
  code: "SL-PORT-BUSY",
  what: verbatim("port 6627 is used"),
  why: verbatim("another nimbus runs here"),
  hint: verbatim("storm-lab up --port-base 16000"),
  exitCode: exitCodes.conflict,
  cause: new Error("EADDRINUSE"),
});
const quiet = { ascii: false, verbose: false, language: "en" } as const;

describe("a rendered error", () => {
  it("shows what happened, why, and what to try", () => {
    assert.equal(
      renderError(busy, quiet, createRecordedTerminal()),
      "✗ SL-PORT-BUSY port 6627 is used\n  why  another nimbus runs here\n  fix  storm-lab up --port-base 16000\n",
    );
    assert.equal(getExitCode(busy), 5);
  });

  it("has colours only where the terminal has them, and plain characters when asked", () => {
    assert.match(
      renderError(busy, quiet, createRecordedTerminal({ colours: true })),
      /^<red>✗<\/> <bold>SL-PORT-BUSY<\/> port/,
    );
    assert.match(renderError(busy, { ...quiet, ascii: true }, createRecordedTerminal()), /^x SL-PORT-BUSY/);
  });

  it("is in the user's language when it has both translations", () => {
    const both = new StormLabError({
      code: "SL-USAGE",
      what: { en: "port 1 is taken", zh: "端口 1 被占用" },
      why: { en: "a", zh: "甲" },
      hint: verbatim("storm-lab ps"),
    });
    assert.equal(both.message, "port 1 is taken");
    const crossed = fromErrorData(JSON.parse(JSON.stringify(toErrorData(both))));
    for (const error of [both, crossed])
      assert.equal(
        renderError(error, { ...quiet, language: "zh" }, createRecordedTerminal()),
        "✗ SL-USAGE 端口 1 被占用\n  原因  甲\n  办法  storm-lab ps\n",
      );
  });

  it("shows a plain string from untyped user code unchanged in every language", () => {
    const plain = fromErrorData(JSON.parse('{ "code": "SL-USAGE", "what": "a", "why": "b", "hint": "c" }'));
    assert.equal(
      renderError(plain, { ...quiet, language: "zh" }, createRecordedTerminal()),
      "✗ SL-USAGE a\n  原因  b\n  办法  c\n",
    );
  });

  it("stays three lines when a message has several", () => {
    const wordy = new StormLabError({
      code: "SL-USAGE",
      what: verbatim("a\n  b"),
      why: verbatim("c\nd"),
      hint: verbatim("e"),
    });
    assert.equal(renderError(wordy, quiet, createRecordedTerminal()), "✗ SL-USAGE a · b\n  why  c · d\n  fix  e\n");
  });

  it("shows stacks, causes too, only when verbose", () => {
    assert.doesNotMatch(renderError(busy, quiet, createRecordedTerminal()), /EADDRINUSE|\n\s+at /);
    const verbose = renderError(busy, { ...quiet, verbose: true }, createRecordedTerminal());
    assert.match(verbose, /StormLabError: port 6627 is used\n\s+at /);
    assert.match(verbose, /caused by: Error: EADDRINUSE\n\s+at /);
  });

  it("is SL-BUG with exit code 1 when the thrown value is not a storm-lab error", () => {
    for (const thrown of [
      new TypeError("x is not a function"),
      new AssertionFailure("invariant broken"),
      "text",
      undefined,
    ]) {
      assert.match(
        renderError(thrown, quiet, createRecordedTerminal()),
        /^✗ SL-BUG .*\n {2}why {2}this is a bug in storm-lab/,
      );
      assert.equal(getExitCode(thrown), 1);
    }
  });
});

describe("an error as JSON", () => {
  const json = { ...quiet, output: "json" } as const;
  const hint = suggest({ en: "{0}, or {1}; upgrade later", zh: "{0} 或 {1}" }, "storm-lab up", "storm-lab up --retain");
  const error = new StormLabError({ code: "SL-PORT-BUSY", what: verbatim("a }} b"), why: { en: "c", zh: "丙" }, hint });
  const line = renderError(error, json, createRecordedTerminal(), (command) => `${command} --cluster two`);
  const expected = {
    code: "SL-PORT-BUSY",
    message: "a }} b",
    why: "c",
    hints: [
      {
        text: "storm-lab up --cluster two, or storm-lab up --retain --cluster two; upgrade later",
        commands: ["storm-lab up --cluster two", "storm-lab up --retain --cluster two"],
      },
    ],
    retriable: false,
    trace: [],
  };

  it("is one line, with the same commands as the text form", () => {
    assert.equal(line, `${JSON.stringify({ error: expected })}\n`);
  });

  it("is found among other lines, however the output is chunked", () => {
    for (let cut = 10; cut < line.length - 1; cut++)
      assert.deepEqual(findErrorJson(["a log line", line.slice(0, cut), line.slice(cut, -1), "later"]), expected);
  });

  it("is not confused with similar output from user code", () => {
    for (const other of ['{"error":{"code":1}}', '{"error":"no"}', "✗ SL-USAGE no"])
      assert.equal(findErrorJson([other]), null);
  });

  it("reports any other error as a bug", () => {
    assert.equal(findErrorJson([renderError(new Error("x"), json, createRecordedTerminal()).trim()])?.code, "SL-BUG");
  });
});

describe("a system error", () => {
  const render = (fields: object) =>
    renderError(Object.assign(new Error("no"), fields), quiet, createRecordedTerminal());

  it("is not reported as a bug if access to a file was denied", () => {
    for (const code of ["EACCES", "EPERM", "EROFS"])
      assert.match(render({ code, path: "/a" }), /^✗ SL-FILE-DENIED .* \/a /);
  });

  it("is reported as a bug if it has no file, or a different code", () => {
    for (const fields of [{ code: "EPERM" }, { code: "ENOENT", path: "/a" }])
      assert.match(render(fields), /^✗ SL-BUG /);
  });
});
