/** Draws the page. Text stays text: nothing that comes from a cluster is ever read as HTML. */
import { Component, type ComponentChild, h as preactH, render } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";

export type View = ComponentChild;
export { render, useEffect, useMemo, useRef, useState };

type Attributes = Readonly<Record<string, unknown>>;
type ViewComponent<P> = (props: P) => View;

/** Makes an element: `h("p", { class: "note" }, "text", other)`. */
export function h(tag: string, attributes?: Attributes | null, ...children: View[]): View {
  return preactH(tag, (attributes ?? null) as never, ...children);
}

/** Makes a part with a state of its own. `key` distinguishes it from similar parts. */
export function mount<P extends object>(drawn: ViewComponent<P>, props: P, key?: string): View {
  return preactH(drawn as never, { ...props, key } as never);
}

/**
 * Draws a part again only if its properties have changed. They are compared by identity.
 * Those that `data` names are compared by content, since each answer brings new objects that are mostly equal.
 */
export function memo<P extends object>(drawn: ViewComponent<P>, data: readonly (keyof P)[] = []): ViewComponent<P> {
  class Memo extends Component<P> {
    override shouldComponentUpdate(next: P): boolean {
      const keys = Object.keys(next) as (keyof P)[];
      return keys.some((key) => !isSame(this.props[key], next[key], data.includes(key)));
    }

    override render(props: P): View {
      return mount(drawn, props);
    }
  }
  return Memo as never;
}

function isSame(before: unknown, now: unknown, byContent: boolean): boolean {
  return before === now || (byContent && JSON.stringify(before) === JSON.stringify(now));
}

/**
 * Returns how many of the rows to draw. The number grows with each frame until all are there, so that a long list
 * does not block a frame.
 */
export function useGrowing(total: number): number {
  const [drawn, setDrawn] = useState(firstRows);
  useEffect(() => {
    if (drawn >= total) return;
    const frame = requestAnimationFrame(() => setDrawn(drawn + rowsAFrame));
    return () => cancelAnimationFrame(frame);
  }, [drawn, total]);
  return Math.min(drawn, total);
}

/** This is a full screen of rows, on a large screen too. */
const firstRows = 30;
const rowsAFrame = 20;
