// Requests and responses of the portal's API, as docs/reference/portal.md specifies them.

import type { SignatureScheme, UserMessage } from "circula";
import type { Language } from "../language.ts";

export type ChannelKind = "mail" | "wecom" | "dingtalk" | "feishu";

/** `GET /v1/portal`. */
export interface PortalIdentity {
  readonly operator: string;
  readonly chain_id: string;
  readonly node: string;
  /** Including `node`. Absent in 0.5.0. */
  readonly nodes?: readonly string[];
  readonly policy: string;
  readonly app_sha256: string;
  readonly name: Readonly<Record<Language, string>>;
  readonly invitation: Readonly<Record<Language, string>>;
  readonly logo: string;
  /** Absent in 0.5.0. */
  readonly links?: readonly Readonly<Record<"text" | "url", string>>[];
  readonly contact: Readonly<Record<"phone" | "email" | "address", string>>;
  readonly bank_accounts: readonly Readonly<Record<"currency" | "bank" | "holder" | "number", string>>[];
  /** Present if the portal serves the web UI and keeps accounts. */
  readonly site?: { readonly scheme: SignatureScheme };
  /** The origin of the connector with which the exchange hosts folders. Empty or absent without one. */
  readonly hosting?: string;
  /** The ids of the listings for the front page. */
  readonly featured: readonly string[];
  readonly admits: boolean;
  readonly channels: readonly ChannelKind[];
  readonly document_bytes: number;
  readonly licence_bytes: number;
}

export interface Portal extends PortalIdentity {
  /** An origin, such as "https://portal.example.org". */
  readonly url: string;
}

export interface PortalDocument {
  readonly digest: string;
  readonly field?: string;
  readonly status: "stored" | "missing" | "restricted" | "erased";
  readonly name?: string;
  readonly size_bytes?: string;
  readonly uploaded_by?: string;
  readonly salt?: string;
  readonly can_upload?: boolean;
  readonly can_ask?: boolean;
}

/** `GET /v1/threads`. */
export interface ThreadList {
  readonly threads: readonly {
    readonly id: string;
    readonly unread: number;
    readonly last: string;
    readonly last_ms: string;
  }[];
  readonly unread: number;
}

export interface Thread {
  readonly id: string;
  readonly parties: readonly string[];
  readonly can_write: boolean;
  readonly messages: readonly Message[];
  readonly offer?: PriceOffer;
  readonly agreed?: PriceOffer;
  /** The open request for a refund. */
  readonly refund?: { readonly seq: number; readonly amount_minor: string; readonly agreed_minor?: string };
}

export interface Message {
  readonly seq: number;
  /** Empty for an applicant. */
  readonly from: string;
  readonly time: string;
  readonly time_ms: string;
  readonly text: string;
  readonly document?: PortalDocument;
  readonly offer_minor?: string;
  readonly accepts?: number;
  readonly refund_minor?: string;
  readonly erased?: boolean;
}

export interface PriceOffer {
  readonly seq: number;
  readonly from: string;
  readonly total_minor: string;
}

/** `POST /v1/applications`. */
export interface NewApplication {
  readonly kind: "join" | "key" | "recovery";
  readonly oid: string;
  readonly keys: readonly Readonly<Record<"public_key" | "usage" | "name" | "possession", string>>[];
  readonly replaces?: string;
  /** Where the applicant continues after joining. */
  readonly listing?: string;
  readonly profile?: {
    readonly name: string;
    readonly region: string;
    readonly industry: string;
    readonly kinds: readonly string[];
  };
  readonly licence?: { readonly name: string; readonly data: string };
  readonly contact: { readonly name: string; readonly email: string; readonly phone?: string };
  readonly language: Language;
  readonly tokens?: readonly string[];
  readonly account?: NewDevice & Readonly<Record<"device" | "proof" | "vault", string>>;
}

export interface Application extends Omit<NewApplication, "licence" | "account"> {
  /** Whether it came with a site account. */
  readonly site?: boolean;
  /** The keys of the account that this one replaces. */
  readonly revokes?: readonly string[];
  readonly id: string;
  readonly licence?: PortalDocument;
  readonly reviewer: string;
  readonly created: string;
  readonly created_ms: string;
  readonly status: "pending" | "approved" | "refused";
  readonly reason?: string;
}

export type NewDevice = Readonly<Record<"successor" | "device_keys" | "name", string>>;

/** `POST /v1/site/session`. */
export interface SiteSession
  extends Readonly<Record<"mail" | "name" | "oid" | "salt" | "device_keys", string>> {
  readonly time_s: number;
  readonly keys: readonly Readonly<Record<"public_key" | "usage", string>>[];
  readonly application?: Pick<Application, "id" | "kind" | "status" | "reason">;
  readonly devices: readonly (Readonly<Record<"id" | "name" | "used_ms", string>> & {
    readonly current: boolean;
  })[];
}

/** `GET /v1/preferences`. */
export interface Preferences {
  readonly language: Language;
  readonly immediate: boolean;
  readonly summary_hour: number | null;
  readonly channels: readonly Channel[];
}

export interface Channel {
  readonly id: string;
  readonly kind: ChannelKind;
  /** Shortened for a robot. */
  readonly address: string;
  readonly error?: string;
  /** `error` in translatable form. */
  readonly message?: UserMessage;
}

/** `GET /v1/invoice-details`. */
export interface InvoiceDetails
  extends Readonly<Partial<Record<"address" | "phone" | "bank" | "account", string>>> {
  readonly name: string;
  readonly taxpayer_number: string;
  readonly kind: "ordinary" | "special";
}

/** An item of `GET /v1/lost-records`. */
export interface LostRecord
  extends Readonly<Record<"record" | "oid" | "answer" | "signed_ms" | "created_ms", string>> {
  readonly type: number;
}
