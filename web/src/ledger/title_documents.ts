/** The subjects whose histories contain the supporting papers of an asset or product. */
export function titleDocuments(id: string, versions = 0): string[] {
  const own = id.startsWith("pd-")
    ? [`product/${id}`, ...Array.from({ length: versions }, (_, at) => `product/${id}/${at + 1}`)]
    : [`asset/${id}`];
  return [...own, `title/${id}`];
}
