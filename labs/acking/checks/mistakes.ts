/** The half-right answers that students give in this lab. `lab verify` checks that each one fails. */
import type { Action, ExpectedFailure, Mistake, Mistakes } from "storm-lab/lab";

const kill: Action = ["kill", "acking", "-w", "0"];
const submit: Action = ["submit", "topology.ts"];
const editFail = (line: string): Action => ({ edit: "order-spout.ts", from: " s`);\n", to: ` s\`);\n    ${line}\n` });
const editBooking = (lines: string): Action => ({ edit: "book-bolt.ts", from: "this.book(order);", to: lines });
const configure = (call: string): Action => ({
  edit: "topology.ts",
  from: "  return {",
  to: `  conf.${call};\n  return {`,
});
const writePack: Action = { install: "exercise" };
const editPack = (from: string, to: string): Action => ({ edit: "pack-bolt.ts", from, to });

export const mistakes: Mistakes = {
  fail: [
    {
      name: "submits the topology under another name",
      actions: [["submit", "topology.ts", "--name", "orders"]],
      fails: { reason: "not-running", values: ["acking"] },
      undo: [["kill", "orders", "-w", "0"]],
    },
  ],
  again: [
    resubmitWith(
      "replays the order without its message ID",
      "missing-message-id",
      editFail("this.collector.emit([order]);"),
    ),
    resubmitWith(
      "sends the next order instead of the failed one",
      { reason: "missing-emails", values: [19, 20, 20, 1, 0] },
      editFail("this.send(this.next);"),
    ),
  ],
  once: [
    resubmitWith(
      "neither emits nor acks a duplicate order",
      { reason: "missing-emails", values: [19, 20, 19, 1, 1] },
      editBooking("if (this.bookings.has(order)) return;\n    this.book(order);"),
    ),
    resubmitWith(
      "acks a duplicate order without emitting it",
      { reason: "missing-emails", values: [19, 20, 20, 1, 0] },
      editBooking("if (this.bookings.has(order)) return this.collector.ack(tuple);\n    this.book(order);"),
    ),
    resubmitWith(
      "inverts the duplicate check",
      { reason: ["all-emailed", "missing-bookings"], values: [20, 20, 0] },
      editBooking("if (this.bookings.has(order)) this.book(order);"),
    ),
  ],
  forgotten: [
    resubmitWith(
      "sets only the timeout",
      { reason: "no-timeout", values: [20, 20, 20] },
      configure("setMessageTimeoutSecs(5)"),
    ),
  ],
  stuck: [
    resubmitWith(
      "allows two pending orders",
      { reason: ["all-emailed", "one-pending"] },
      configure("setMaxSpoutPending(2)"),
    ),
  ],
  exercise: [
    {
      name: "anchors a parcel only to its last order",
      actions: [writePack, editPack("emit(this.waiting,", "emit(tuple,")],
      fails: "early-ack",
      holdMs: 0,
    },
    {
      name: "does not ack a cancelled order",
      actions: [
        writePack,
        editPack("      this.collector.ack(tuple);\n", ""),
        // The short timeout only saves time.
        { edit: "parcel-topology.ts", from: "timeoutSecs = 10", to: "timeoutSecs = 3" },
      ],
      fails: "cancelled-timed-out",
      holdMs: 0,
    },
  ],
};

function resubmitWith(name: string, fails: ExpectedFailure, ...edits: readonly Action[]): Mistake {
  return { name, actions: [kill, ...edits, submit], fails };
}
