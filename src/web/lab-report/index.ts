/** The report that a student hands in after a lab, as one printable HTML file. */
export { collectLabReport } from "./collect.ts";
export { listGaps } from "./texts.ts";
export { writeLabReport } from "./write.ts";
