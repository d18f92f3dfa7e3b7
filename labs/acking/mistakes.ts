/** The half-right answers that students give in lab 5. `lab verify` proves that each one fails. */
import type { Act, Mistake, Mistakes } from "../engine/index.ts";

const kill: Act = ["kill", "acking", "-w", "0"];
const submit: Act = ["submit", "topology.ts"];
const inFail = (line: string): Act => ({ edit: "order-spout.ts", from: " s`);\n", to: ` s\`);\n    ${line}\n` });
const book = (lines: string): Act => ({ edit: "book-bolt.ts", from: "this.book(order);", to: lines });
const configure = (call: string): Act => ({
  edit: "topology.ts",
  from: "  return {",
  to: `  conf.${call};\n  return {`,
});
const ackAll: Act = { edit: "mail-bolt.ts", from: "if (order !== 13) ", to: "" };
const pendingTen: Act = { edit: "topology.ts", from: "Pending(1)", to: "Pending(10)" };
const noTimeout: Act = { edit: "topology.ts", from: "  conf.setMessageTimeoutSecs(5);\n", to: "" };

export const mistakes: Mistakes = {
  fail: [
    {
      name: "submits it under another name",
      acts: [["submit", "topology.ts", "--name", "orders"]],
      fails: /^no topology acking/,
      undo: [["kill", "orders", "-w", "0"]],
    },
  ],
  again: [
    resubmit("sends it without its id", /without its message id/, inFail("this.collector.emit([order]);")),
    resubmit(
      "sends the next order",
      /^mails for 19 .* 20 acked, 1 failed, 0 waiting$/,
      inFail("this.send(this.next);"),
    ),
  ],
  once: [
    resubmit(
      "neither emits nor acks a known order",
      /^mails for 19 .* 19 acked, 1 failed, 1 waiting$/,
      book("if (this.bookings.has(order)) return;\n    this.book(order);"),
    ),
    resubmit(
      "only acks a known order",
      /^mails for 19 .* 20 acked, 1 failed, 0 waiting$/,
      book("if (this.bookings.has(order)) return this.collector.ack(tuple);\n    this.book(order);"),
    ),
    resubmit(
      "forgets the not",
      /^mails for 20 .* only 0 booked/,
      book("if (this.bookings.has(order)) this.book(order);"),
    ),
  ],
  forgotten: [resubmit("sets only the timeout", /20 acked, .* none timed out$/, configure("setMessageTimeoutSecs(5)"))],
  stuck: [resubmit("lets two orders wait", /^mails for 20 .* 1 waiting$/, configure("setMaxSpoutPending(2)"))],
  repaired: [
    resubmit("keeps the short timeout", /the timeout is still 5 s$/, ackAll, pendingTen),
    resubmit("keeps one pending order", /20 acked, .* max spout pending 1$/, ackAll, noTimeout),
    resubmit("still forgets order 13", /19 acked, .* 1 waiting; max spout pending 10$/, pendingTen, noTimeout),
  ],
};

function resubmit(name: string, fails: RegExp, ...edits: readonly Act[]): Mistake {
  return { name, acts: [kill, ...edits, submit], fails };
}
