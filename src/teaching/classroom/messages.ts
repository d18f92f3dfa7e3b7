/**
 * The class protocol: each request and each reply is one frame of JSON.
 * Both sides validate what they receive, since anybody on the network can send. This code is pure.
 */
import * as z from "zod";
import { checkpoint, count, digest, id, labId, labsMax, name, receipt, studentNumber, time, token } from "./fields.ts";
import { labOffer } from "./handout.ts";
import { sentNote } from "./note.ts";
import { restoredEvent, sharedEvent, sharedProblem } from "./shared-event.ts";

export const protocolVersion = 5;
/** The maximum frame size in both directions. A peer that sends more is disconnected. */
export const messageBytes = 256 * 1024;
export const eventsPerRequest = 100;

const v = z.literal(protocolVersion);
const signed = { v, classId: id, id, key: token };
/** One piece of a zip of `size` bytes. `digest` identifies the whole version, or the large file. */
const zipPiece = { digest, size: count, from: count, piece: z.string() };

export const classRequest = z.discriminatedUnion("method", [
  // `previous` is the id of the student who last used the computer.
  z.object({ v, method: z.literal("lookup"), number: studentNumber, previous: id.nullable() }),
  z.object({
    v,
    method: z.literal("join"),
    classId: id,
    number: studentNumber,
    name,
    pinProof: digest,
    /** The one-time code from the teacher, after a reset of the PIN. */
    resetCode: token.optional(),
    claimCode: token.optional(),
    isShared: z.boolean(),
    /** Null keeps the student's earlier answer. */
    allowsFaults: z.boolean().nullable(),
  }),
  z.object({
    ...signed,
    method: z.literal("events"),
    nowMs: time,
    events: z.array(z.object({ id, event: sharedEvent })).max(eventsPerRequest),
    /** The number of the last note that the student has received. */
    note: count,
    /** Null means that the cluster has no problem. Undefined means that the sender has not checked. */
    problem: sharedProblem.nullish(),
  }),
  z.object({
    ...signed,
    method: z.literal("upload"),
    lab: labId,
    ...zipPiece,
    checkpoint: checkpoint.optional(),
    /** True means that an open lab or dashboard sends this in the background. */
    isAutomatic: z.boolean(),
  }),
  z.object({ ...signed, method: z.literal("upload-large"), ...zipPiece }),
  // One piece of a lab that the teacher hands out, or of one of the student's own versions or large files.
  z.object({ ...signed, method: z.literal("download"), digest, from: count }),
  z.object({ ...signed, method: z.literal("progress"), lab: labId }),
  z.object({ ...signed, method: z.literal("data"), from: count }),
  z.object({ ...signed, method: z.literal("offers") }),
  z.object({ ...signed, method: z.literal("leave") }),
  z.object({ ...signed, method: z.literal("forget"), pinProof: digest }),
]);

export const replies = {
  lookup: z.object({
    classId: id,
    className: name,
    /** The student number as it is written in the roster. */
    number: studentNumber,
    /** True if the class has no name for the number. Anyone may ask, so the name itself comes only with a join. */
    needsName: z.boolean(),
    /** True if the first join needs the code that the teacher has handed out for this number. */
    needsClaimCode: z.boolean(),
    /** `new`: nobody has claimed the number. `reset`: the student needs the teacher's code. */
    state: z.enum(["new", "claimed", "reset"]),
    knowsPrevious: z.boolean(),
  }),
  /** `serverProof` is the same at each join of this student, and nobody else gets it. */
  join: z.object({ id, key: token, name, allowsFaults: z.boolean(), note: count, nowMs: time, serverProof: digest }),
  events: z.object({
    /** True means that the events were not stored. The student can still hand in files. */
    isFull: z.boolean(),
    note: count,
    notes: z.array(sentNote),
    /** The labs that the student has started, the current one last. */
    labs: z.array(labId).max(labsMax),
    /** The latest receipt of each lab. */
    receipts: z.array(receipt).max(labsMax),
  }),
  /** The last piece gets the receipt, or else the digests of the large files that must be sent first. */
  upload: z.object({ receipt: receipt.nullable(), missing: z.array(digest) }),
  "upload-large": z.object({}),
  /** `piece` is in Base64. */
  download: z.object({ piece: z.string() }),
  progress: z.object({ event: restoredEvent }),
  /** `next` is the line to continue from, or null after the last one. */
  data: z.object({ lines: z.array(z.string()), next: count.nullable() }),
  offers: z.object({ offers: z.array(labOffer).max(labsMax) }),
  leave: z.object({}),
  forget: z.object({}),
};

export const refusal = z.object({
  status: z.literal("refused"),
  reason: z.enum([
    ...(["unreadable", "other-class", "signed-out", "not-listed", "name", "pin", "locked", "reset-expired"] as const),
    ...([
      "reset-code",
      "claim-code",
      "full",
      "address",
      "address-blocked",
      "quota",
      "large-quota",
      "data-later",
      "disk",
      "files",
      "missing",
    ] as const),
  ]),
});

export type ClassRequest = z.infer<typeof classRequest>;
export type Method = ClassRequest["method"];
export type RequestOf<M extends Method> = Extract<ClassRequest, { readonly method: M }>;
export type ReplyTo<M extends Method> = z.infer<(typeof replies)[M]>;
export type RefusalReason = z.infer<typeof refusal>["reason"];
