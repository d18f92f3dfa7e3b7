/** Every further thread begins here, and loads only its own role. */
import { workerData } from "node:worker_threads";

const { name } = workerData as { readonly name: string };
if (name === "checker") await import("./checker-thread.ts");
else if (name === "scheduler") await import("./scheduler-thread.ts");
else await import("./worker-thread.ts");
