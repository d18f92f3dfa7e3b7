/** The schema of the health report. The fields are documented at `HealthReport` in the `health` module. */
import * as z from "zod";

const text = { en: z.string(), zh: z.string() };

export const healthShape = z.strictObject({
  ageMs: z.number(),
  isWatching: z.boolean(),
  unconfirmedWorkers: z.array(z.string()),
  starting: z.array(z.string()),
  drpcFunctions: z.array(
    z.strictObject({ name: z.string(), topologies: z.array(z.string()), servers: z.array(z.string()).nullable() }),
  ),
  daemons: z.array(
    z.strictObject({
      id: z.string(),
      role: z.string(),
      title: z.string(),
      node: z.string(),
      host: z.string(),
      mode: z.string().nullable(),
      isUp: z.boolean(),
    }),
  ),
  problems: z.array(
    z.strictObject({
      code: z.string(),
      severity: z.enum(["error", "unknown", "warning", "resolved", "info"]),
      subject: z.union([
        z.strictObject({ role: z.string(), daemon: z.string().optional(), node: z.string().optional() }),
        z.strictObject({ topology: z.string(), component: z.string().optional() }),
      ]),
      what: z.strictObject(text),
      next: z.strictObject({ ...text, commands: z.array(z.string()) }).nullable(),
    }),
  ),
});
