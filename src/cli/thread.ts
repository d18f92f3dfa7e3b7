/** The entry point of every additional thread. It loads only the code for that thread's role. */
import { workerData } from "node:worker_threads";

const { name } = workerData as { readonly name: string };
if (name === "checker") await import("./checker-thread.ts");
else if (name === "scheduler") await import("./scheduler-thread.ts");
else await import("./worker-thread.ts");
