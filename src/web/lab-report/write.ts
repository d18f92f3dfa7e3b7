/** Writes a lab report. It replaces an earlier report, but keeps a copy of one that the student has edited. */
import { createHash } from "node:crypto";
import { type Runtime, readTextIfExists } from "../../runtime/index.ts";
import { installFiles, reportPaths } from "../../teaching/lab-engine/index.ts";
import type { LabReport } from "./collect.ts";
import { renderLabReport } from "./render.ts";

/**
 * Writes the report, and returns its path. If an edited report was moved aside, `kept` has its path within `folder`.
 */
export async function writeLabReport(
  runtime: Runtime,
  report: LabReport,
  folder: string,
): Promise<{ readonly file: string; readonly kept: readonly string[] }> {
  const file = `${folder}/${reportPaths.page}`;
  const page = Buffer.from(appendChecksum(renderLabReport(report)));
  const earlier = await readTextIfExists(runtime.fs, file);
  const isUnedited = earlier !== null && earlier === appendChecksum(earlier.slice(0, earlier.lastIndexOf("<!--")));
  if (isUnedited) await runtime.fs.remove(file);
  return { file, kept: await installFiles(runtime, new Map([[reportPaths.page, page]]), folder) };
}

function appendChecksum(html: string): string {
  return `${html}<!-- ${createHash("sha256").update(html).digest("hex")} -->\n`;
}
