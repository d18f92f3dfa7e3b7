/** Animates messages as dots between hosts, and draws cut links as dashed lines, on a canvas behind the hosts. */
import type { ClusterSnapshot } from "../../../teaching/simulation/playground/messages.ts";

interface Dot {
  readonly from: string;
  readonly to: string;
  readonly sinceMs: number;
}

/** A dot's travel time in real ms. An actual message takes under a millisecond, which is too fast to see. */
const flightMs = 600;
/** The minimum interval between two dots on the same link. */
const dotGapMs = 150;

export class Traffic {
  readonly #canvas: HTMLCanvasElement;
  readonly #lastMs = new Map<string, number>();
  readonly #isMotionReduced = matchMedia("(prefers-reduced-motion: reduce)").matches;
  #dots: Dot[] = [];
  #cuts: (readonly [string, string])[] = [];
  #positions = new Map<string, { readonly x: number; readonly y: number }>();
  #colours = { tuple: "", other: "", cut: "" };
  #frame = 0;

  constructor(canvas: HTMLCanvasElement) {
    this.#canvas = canvas;
    this.#frame = requestAnimationFrame(this.#draw);
  }

  /** Call after the snapshot's hosts have been rendered. */
  show({ hosts, messages }: ClusterSnapshot): void {
    const sinceMs = performance.now();
    for (const [from, to] of this.#isMotionReduced ? [] : messages) {
      if (sinceMs - (this.#lastMs.get(`${from} ${to}`) ?? 0) < dotGapMs) continue;
      this.#lastMs.set(`${from} ${to}`, sinceMs);
      this.#dots.push({ from, to, sinceMs });
    }
    // A fully isolated host has its own label, so its cut links are not drawn.
    const linked = hosts.filter(({ cutFrom }) => cutFrom.length < hosts.length - 1);
    this.#cuts = linked.flatMap(({ name, cutFrom }) =>
      linked.filter((other) => other.name > name && cutFrom.includes(other.name)).map((other) => [name, other.name]),
    );
    this.measure();
  }

  /** Measures the hosts' positions on the page. */
  measure(): void {
    const canvas = this.#canvas;
    const box = canvas.getBoundingClientRect();
    const width = Math.round(box.width);
    const height = Math.round(box.height);
    if (canvas.width !== width || canvas.height !== height) {
      canvas.width = width;
      canvas.height = height;
    }
    for (const host of canvas.parentElement?.querySelectorAll<HTMLElement>("[data-host]") ?? []) {
      const { x, y, width, height } = host.getBoundingClientRect();
      this.#positions.set(host.dataset.host ?? "", { x: x - box.x + width / 2, y: y - box.y + height / 2 });
    }
    const style = getComputedStyle(canvas);
    const getColour = (name: string) => style.getPropertyValue(name);
    this.#colours = { tuple: getColour("--tuple"), other: getColour("--soft"), cut: getColour("--bad") };
  }

  close(): void {
    cancelAnimationFrame(this.#frame);
  }

  readonly #draw = (nowMs: number): void => {
    this.#frame = requestAnimationFrame(this.#draw);
    const pen = this.#canvas.getContext("2d");
    if (pen === null) return;
    pen.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
    pen.strokeStyle = this.#colours.cut;
    pen.lineWidth = 3;
    pen.setLineDash([8, 8]);
    pen.beginPath();
    for (const [from, to] of this.#cuts) {
      const a = this.#positions.get(from);
      const b = this.#positions.get(to);
      if (a === undefined || b === undefined) continue;
      pen.moveTo(a.x, a.y);
      pen.quadraticCurveTo(...computeControlPoint(a, b), b.x, b.y);
    }
    pen.stroke();
    this.#dots = this.#dots.filter(({ sinceMs }) => nowMs - sinceMs < flightMs);
    for (const { from, to, sinceMs } of this.#dots) {
      const a = this.#positions.get(from);
      const b = this.#positions.get(to);
      if (a === undefined || b === undefined) continue;
      const [x, y] = computeControlPoint(a, b);
      const share = Math.max(0, nowMs - sinceMs) / flightMs;
      const interpolate = (start: number, bend: number, end: number) =>
        (1 - share) ** 2 * start + 2 * share * (1 - share) * bend + share ** 2 * end;
      const isTuple = from.startsWith("node") && to.startsWith("node");
      pen.fillStyle = isTuple ? this.#colours.tuple : this.#colours.other;
      pen.beginPath();
      pen.arc(interpolate(a.x, x, b.x), interpolate(a.y, y, b.y), isTuple ? 6 : 3.5, 0, 2 * Math.PI);
      pen.fill();
    }
  };
}

type Point = { readonly x: number; readonly y: number };

/** Returns the control point of a path between two hosts. Within one row, the path arcs over the hosts in between. */
function computeControlPoint(a: Point, b: Point): [x: number, y: number] {
  const isRow = Math.abs(a.y - b.y) < 30;
  return [(a.x + b.x) / 2, (a.y + b.y) / 2 - (isRow ? 90 + Math.abs(a.x - b.x) / 8 : 0)];
}
