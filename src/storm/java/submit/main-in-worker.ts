/** Lets workers run a program's `main` again, if the user asks for it. docs/design/java.md says why. */
import { type JavaContext, listStaticFieldWarnings, type Program, startsSpring } from "../../../java/index.ts";
import { wrongUsageError } from "../../../platform/base/index.ts";
import { workerMainOption } from "../worker/launch-command.ts";
import type { JavaEvent } from "./events.ts";

const initializeInComponents = {
  en: "start Spring and set static fields in open and prepare",
  zh: "在 open 和 prepare 里启动 Spring、设置静态字段",
};
const runsAgain = {
  en: "the topology uses one worker by default; main runs again each time that worker starts and repeats any writes",
  zh: "topology 默认只使用一个 worker；worker 每次启动都会重新运行 main，其中的写入操作也会重复执行",
};
const springAdvice = {
  en:
    "a Spring context that is started only in main is not available in workers. If the components need one, " +
    `${initializeInComponents.en}`,
  zh: `仅在 main 中启动的 Spring 容器在 worker 中不可用。如果组件需要使用，请${initializeInComponents.zh}`,
};
const optionAdvice = {
  en: `${springAdvice.en}, or add --main-in-worker if it is safe to run main again`,
  zh: `${springAdvice.zh}；如果 main 可以安全地重复运行，也可以加上 --main-in-worker`,
};

/**
 * Returns the agent options for MainInWorker.java, or none unless `isWanted`. In that case it warns of Spring and of
 * static fields that `main` fills, because workers may lack them without any exception. Throws SL-USAGE if `main` is
 * wanted in Apache's workers.
 */
export function listMainOptions(
  { onEvent }: JavaContext<JavaEvent>,
  { code, run }: Program,
  { isWanted, isOwnEngine }: { readonly isWanted: boolean; readonly isOwnEngine: boolean },
): string[] {
  if (!isWanted) {
    if (code.ownClasses.some(startsSpring))
      onEvent({ type: "jarWarning", text: isOwnEngine ? optionAdvice : springAdvice });
    for (const text of listStaticFieldWarnings(code.ownClasses, run.mainClass)) onEvent({ type: "jarWarning", text });
    return [];
  }
  if (!isOwnEngine)
    throw wrongUsageError({
      what: { en: "--main-in-worker is not supported on Apache Storm", zh: "--main-in-worker 不能用于 Apache Storm" },
      why: {
        en: "Apache Storm supervisors do not load the storm-lab agent",
        zh: "Apache Storm 的 supervisor 不会加载 storm-lab 的 agent",
      },
      hint: initializeInComponents,
    });
  onEvent({ type: "jarWarning", text: runsAgain });
  return [`${workerMainOption}${[run.mainClass, ...run.args].map(encodeURIComponent).join()}`];
}
