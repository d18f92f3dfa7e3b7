/** The dashboard in the terminal. */

export { type BitmapFont, loadTerminusFont } from "../screen.ts";
export type { LabSource } from "./lab-watch.ts";
export { type DashboardOptions, runDashboard } from "./run.ts";
export { dashboardKeys, dashboardMessages } from "./words.ts";
