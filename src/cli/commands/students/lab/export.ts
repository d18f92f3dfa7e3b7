/** `storm-lab lab export` writes the students' copy of a lab as a zip, for a course's web site. */

import { quoteTypedArg } from "../../../../platform/base/index.ts";
import { basename } from "../../../../platform/base/paths.ts";
import { packHandout } from "../../../../teaching/homework/index.ts";
import { requireNewFile } from "../../topology/new-file.ts";
import { type LabContext, printLabResult } from "./lab-context.ts";

export async function runExport(
  labContext: LabContext,
  input: { readonly args: { readonly folder: string }; readonly options: { readonly to: string | undefined } },
): Promise<void> {
  const { runtime, catalog, t } = labContext;
  const lab = await catalog.resolve(input.args.folder);
  const file = input.options.to ?? `${lab.id}.zip`;
  await requireNewFile(file);
  const { zip, paths } = await packHandout(runtime, lab);
  await runtime.fs.writeFile(file, zip);
  const command = `storm-lab lab start ${quoteTypedArg(basename(file))}`;
  const text = t("exported", { file, paths: paths.join(", "), command });
  printLabResult(labContext, `${text}\n`, { type: "lab-export", lab: lab.id, file, paths });
}
