/** Explains what to do if the package is imported on an old Node. Unlike the command, an import cannot switch Node. */
import { isModern, oldestMajor, renderError } from "../../bin/modern-node.mjs";

if (!isModern(process.versions.node)) {
  const code = "SL-NODE-TOO-OLD";
  const text = renderError(
    code,
    {
      en: `Node ${process.versions.node} is too old to import storm-lab`,
      zh: `Node ${process.versions.node} 太旧，无法导入 storm-lab`,
    },
    {
      en: `the package requires Node ${oldestMajor} or newer; only the storm-lab command can locate a suitable Node automatically`,
      zh: `该包需要 Node ${oldestMajor} 或更高版本；只有 storm-lab 命令能自动找到合适的 Node`,
    },
    {
      en: `use \`storm-lab run FILE\`, or install Node ${oldestMajor}`,
      zh: `请使用 \`storm-lab run FILE\`，或安装 Node ${oldestMajor}`,
    },
  );
  throw Object.assign(new Error(text), { code });
}
