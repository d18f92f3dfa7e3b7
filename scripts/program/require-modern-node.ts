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
      en: `the package needs Node ${oldestMajor} or newer; only its command finds such a Node by itself`,
      zh: `这个包需要 Node ${oldestMajor} 或更新的版本；只有 storm-lab 命令会自己找到这样的 Node`,
    },
    {
      en: `storm-lab run FILE   or install Node ${oldestMajor}`,
      zh: `storm-lab run FILE   或者安装 Node ${oldestMajor}`,
    },
  );
  throw Object.assign(new Error(text), { code });
}
