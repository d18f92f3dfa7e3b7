/** The rendering helpers of the web UI. Data from a cluster is always rendered as text, never as HTML. */
import { Component, type ComponentChild, h as preactH, render } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";

export type View = ComponentChild;
export { render, useEffect, useMemo, useRef, useState };

type Attributes = Readonly<Record<string, unknown>>;
type ViewComponent<P> = (props: P) => View;

/** Creates an element: `h("p", { class: "note" }, "text", other)`. */
export function h(tag: string, attributes?: Attributes | null, ...children: View[]): View {
  return preactH(tag, (attributes ?? null) as never, ...children);
}

/** Creates a stateful component. `key` distinguishes it from its siblings. */
export function mount<P extends object>(drawn: ViewComponent<P>, props: P, key?: string): View {
  return preactH(drawn as never, { ...props, key } as never);
}

/**
 * Re-renders a component only if its props changed. Props are compared by identity, except those listed in `data`,
 * which are compared by value because each response creates new objects.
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

/** Enough rows to fill a large screen. */
const firstRows = 30;
const rowsAFrame = 20;
