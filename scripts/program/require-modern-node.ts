/** The command hands over to a Node that is new enough. An import of the package cannot, so it says what to do. */
import { isModern, oldestMajor, renderError } from "../../bin/modern-node.mjs";

if (!isModern(process.versions.node)) {
  const code = "SL-NODE-TOO-OLD";
  const text = renderError(
    code,
    `Node ${process.versions.node} is too old to import storm-lab`,
    `the package needs Node ${oldestMajor} or newer; only its command finds such a Node by itself`,
    `storm-lab run FILE   or install Node ${oldestMajor}`,
  );
  throw Object.assign(new Error(text), { code });
}
