/**
 * Records where the user's code adds each component, for the reports of `storm-lab check`.
 * Nothing is recorded otherwise.
 */

/** A site is `file:line`. */
export interface Declaration {
  readonly site?: string | undefined;
  /** The site of the operation that may leave tuples out. */
  readonly operationSite?: string | undefined;
  /** The sites of its groupings, by the id of their source. */
  readonly groupingSites?: Readonly<Record<string, string | undefined>>;
}

let recording: { readonly locate: () => string | undefined; readonly declarations: Map<string, Declaration> } | null =
  null;

/**
 * Returns the result of `build`, and what it has declared by the components' ids.
 * `locate` returns the site of the user's running code.
 */
export async function recordDeclarations<T>(
  locate: () => string | undefined,
  build: () => Promise<T>,
): Promise<[T, ReadonlyMap<string, Declaration>]> {
  const declarations = new Map<string, Declaration>();
  recording = { locate, declarations };
  try {
    return [await build(), declarations];
  } finally {
    recording = null;
  }
}

export function locateDeclaration(): string | undefined {
  return recording?.locate();
}

/** Adds to what is known of the component. */
export function addDeclaration(id: string, declaration: Declaration): void {
  const known = recording?.declarations.get(id);
  recording?.declarations.set(id, {
    ...known,
    ...declaration,
    groupingSites: { ...known?.groupingSites, ...declaration.groupingSites },
  });
}
