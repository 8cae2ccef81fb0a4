// The events of a title's subjects, as far as the page reads them (docs/reference/formats.md, section 7).

/** On `asset/` and `product/`. */
export interface RegistrationEvent {
  readonly notice_ends_s?: string;
  readonly note?: string;
}

export interface CertificateEvent {
  readonly registrar?: string;
  readonly valid_to_s?: string;
  readonly reason?: string;
  readonly note?: string;
}

/** Each has the whole of what is said of the title then. */
export interface TitleEvent extends Partial<TitleEntries> {
  readonly applicants?: readonly string[];
  readonly data?: string;
  readonly grouped?: string;
}

export interface TitleEntries {
  readonly restrictions: string;
  readonly national_no: string;
  readonly beside_because: string;
  readonly remarks: readonly string[];
  readonly reg_orders: readonly string[];
  readonly objections: readonly string[];
  readonly title_requests: readonly string[];
  readonly lent: readonly { readonly grant: string; readonly from_s: string; readonly to_s: string }[];
}

/** On `data/`: the whole list. */
export interface DataEvent {
  readonly assets?: readonly string[];
  readonly reg_orders?: readonly string[];
}

export const effectTypes = {
  noticeOpened: 801,
  refused: 804,
  certificateRevoked: 807,
  productRetired: 1403,
} as const;
