/** Tells a supervisor how to start Apache Storm's own worker. This entry point loads neither provision nor the code that submits. */
export {
  dependenciesFolder,
  type JavaOfNode,
  type JavaPrograms,
  type JavaWorker,
  javaCommand,
  javaComponents,
  javaWorkerConf,
  loginOf,
} from "./java-worker.ts";
