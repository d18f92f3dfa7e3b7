/**
 * A reference model that predicts the result of a description. Each allowed difference is a switch: with all switches
 * off the model predicts storm-lab, and with all on it predicts Apache Storm. A model is needed because the differences
 * interact, so they cannot be recognized one by one. It shares no code with src.
 */
import { getFailedName, getRowName, type WindowsDescription, type WindowsResult } from "./description.ts";
import { predictJoin } from "./join-model.ts";
import type { Switches } from "./switches.ts";
import { type NamedRow, WindowModel } from "./window-model.ts";

export function predictResult(description: WindowsDescription, switches: Switches): WindowsResult {
  const { join, eventTime } = description;
  const model = new WindowModel(description, switches);
  for (const [index, row] of description.rows.entries()) model.add({ ...row, name: getRowName(row, index) });
  const results = model.windows.flatMap(({ rows }) =>
    join === null ? [{ anchors: rows, values: [listNames(rows)] }] : predictJoin(join, rows, switches),
  );
  const failedName = getFailedName(description);
  const failedResults = results.filter(({ values }) => values.flat().some((value) => value === failedName));
  const isResent = eventTime !== null && !switches.has("failed-result");
  const failed = new Set(isResent ? [] : failedResults.flatMap(({ anchors }) => anchors));
  const fields = join === null ? ["names"] : join.select.split(",").map((field) => field.trim());
  const late = eventTime?.hasLateStream ? model.late : [];
  return {
    windows: model.windows.map(({ rows, fresh, expired, start, end }) => ({
      rows: listNames(rows),
      fresh: listNames(fresh),
      expired: listNames(expired),
      start,
      end,
    })),
    results: results.map(({ values }) => values),
    fields: results.length === 0 ? [] : fields,
    late: late.map(({ name }) => ({ row: name, isTuple: switches.has("late-tuple-form") })),
    acked: listNames(model.listAcked().filter((row) => !failed.has(row))),
    failed: listNames([...failed]),
  };
}

function listNames(rows: readonly NamedRow[]): string[] {
  return rows.map(({ name }) => name);
}
