/** Refuses `--sql` files that remove rows which a topology would not write again, because its spouts resume. */
import { defineError, exitCodes, suggest } from "../../platform/base/index.ts";
import type { Text } from "../../platform/i18n/index.ts";

export interface OverwrittenRows {
  /** The tables in which the files delete or change rows. */
  readonly tables: readonly string[];
  /** The command that loads the files without a topology. */
  readonly reload: string;
}

/** The ways to make a topology read its input again. */
const restarts = {
  fresh: { en: "submit with --sql and --fresh", zh: "请在提交时同时使用 --sql 和 --fresh" },
  reset: {
    en: "submit with --sql, --fresh and --accept-state-loss",
    zh: "请在提交时同时使用 --sql、--fresh 和 --accept-state-loss",
  },
  rename: { en: "rename the Trident stream", zh: "请给 Trident stream 改名" },
  java: {
    en: "kill the topology, reload the tables, and submit it with a new group id, or a new Trident stream name and --accept-state-loss",
    zh: "请终止 topology，重新载入这些表，然后换一个 group id 再提交，或者换一个 Trident stream 名称并加上 --accept-state-loss 提交",
  },
} as const satisfies Record<string, Text>;

export type Restart = keyof typeof restarts;

export const overwrittenRowsError = defineError({
  code: "SL-SERVICE-ROWS",
  meaning: {
    en: "--sql would delete or change rows that the topology would not write again.",
    zh: "--sql 会删除或修改一些行，而 topology 不会重新写入这些行。",
  },
  hint: {
    en: "omit --sql to keep the rows, or make the spouts start from the beginning",
    zh: "要保留这些行，请去掉 --sql；或者让 spout 从头读取",
  },
  exitCode: exitCodes.refused,
  describe: ({ tables, reload }: OverwrittenRows, restart: Restart) => ({
    what: {
      en: `nothing was submitted because --sql would delete or change rows in ${tables.join(", ")}`,
      zh: `--sql 会删除或修改 ${tables.join("、")} 中的行，因此没有提交`,
    },
    why: {
      en: "a spout that has run before resumes where it stopped, so the results of its earlier input would be missing",
      zh: "运行过的 spout 会从上次停止的位置继续，之前的输入所产生的结果将会缺失",
    },
    hint: suggest(
      {
        en: `omit --sql to keep the rows. To start from scratch, ${restarts[restart].en}. To only reload the tables, run \`{0}\``,
        zh: `要保留这些行，请去掉 --sql。要从头开始，${restarts[restart].zh}。如果只想重新载入这些表，请运行 \`{0}\``,
      },
      reload,
    ),
  }),
});
