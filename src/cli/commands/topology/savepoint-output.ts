/** Prints the progress of writing or restoring a savepoint. */
import type { Text } from "../../../platform/i18n/index.ts";
import type { SavepointProgress } from "../../../storm/drain/index.ts";
import type { CommandContext } from "../../command.ts";

const megabyte = 1024 * 1024;

/** Updates a single line on a terminal. Otherwise prints a line at the start of each step. */
export class SavepointProgressLine implements Disposable {
  readonly #context: CommandContext;
  #step: SavepointProgress["step"] | null = null;

  constructor(context: CommandContext) {
    this.#context = context;
  }

  show(progress: SavepointProgress): void {
    const { stderr, status, globals } = this.#context;
    if (globals.output !== "text") return;
    const { step, detail } = describe(progress);
    const { language } = globals;
    status.setDetail(`${step[language]} ${detail[language]}`);
    if (!stderr.interactive && progress.step !== this.#step) stderr.write(`${step[language]}\n`);
    this.#step = progress.step;
  }

  [Symbol.dispose](): void {
    this.clear();
  }

  /** Removes the line from a terminal. */
  clear(): void {
    if (this.#step !== null) this.#context.status.setDetail(null);
    this.#step = null;
  }
}

function describe(progress: SavepointProgress): { readonly step: Text; readonly detail: Text } {
  switch (progress.step) {
    case "pausing": {
      const components = progress.components.join(", ");
      return {
        step: { en: "Waiting for pending tuples to finish…", zh: "正在等待在途 tuple 处理完成…" },
        detail: { en: components, zh: components },
      };
    }
    case "saving":
      return {
        step: { en: "Saving task state…", zh: "task 正在保存状态…" },
        detail: formatEntries(progress.entries),
      };
    case "loading":
      return {
        step: { en: "Loading task state…", zh: "task 正在加载状态…" },
        detail: formatEntries(progress.entries),
      };
    case "downloading":
      return { step: { en: "Writing the file…", zh: "正在写入文件…" }, detail: formatBytes(progress) };
    case "uploading":
      return { step: { en: "Uploading the savepoint…", zh: "正在上传 savepoint…" }, detail: formatBytes(progress) };
  }
}

export function formatEntries(entries: number): Text {
  const count = entries.toLocaleString("en-US");
  return { en: `${count} ${entries === 1 ? "key" : "keys"}`, zh: `${count} 个 key` };
}

function formatBytes({ bytes, totalBytes }: { readonly bytes: number; readonly totalBytes: number }): Text {
  const text = `${(bytes / megabyte).toFixed(1)} / ${(totalBytes / megabyte).toFixed(1)} MB`;
  return { en: text, zh: text };
}
