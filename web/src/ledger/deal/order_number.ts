/** A prefix of the purchase order's id, which the search accepts. A reported deal has only its contract's id. */
export function orderNumber({ id, fields }: { id: string; fields: object }): string {
  return String(("order" in fields && fields.order) || id).slice(0, "or-".length + 6);
}
