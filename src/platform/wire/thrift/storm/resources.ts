/** Several structs share these groups of fields under the same ids. */
import { optional, required, struct } from "../struct.ts";
import { bool, double, i32, string } from "../types.ts";

/** Fields 521 to 526. */
export const memoryAndCpu = {
  requested_memonheap: optional(521, double),
  requested_memoffheap: optional(522, double),
  requested_cpu: optional(523, double),
  assigned_memonheap: optional(524, double),
  assigned_memoffheap: optional(525, double),
  assigned_cpu: optional(526, double),
};

/** storm-lab only: a structured, translated form of `sched_status`. Storm's clients ignore it. */
export const SchedulingDetail = struct("SchedulingDetail", {
  en: required(1, string),
  zh: required(2, string),
  lacksSlots: required(3, bool),
  isWithheld: required(4, bool),
  failure: optional(5, string),
});

/** Fields 513 to 515, and 1000. */
export const scheduling = {
  sched_status: optional(513, string),
  owner: optional(514, string),
  replication_count: optional(515, i32),
  sched_detail: optional(1000, SchedulingDetail),
};
