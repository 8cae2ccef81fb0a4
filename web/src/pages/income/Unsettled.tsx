// Sales that are accepted but not settled. Only the number of each agreement's open contracts can be proven, because a
// contract's proof would disclose its buyer.
import type { Answer as ApiAnswer } from "circula";
import { keyOf } from "circula/internal";
import { count } from "../../amount.ts";
import { ask } from "../../api.ts";
import { Banner } from "../../components/Banner.tsx";
import { Table } from "../../components/Table.tsx";
import { inBothLanguages } from "../../language.ts";
import { amountColumn, textColumn, titleColumn } from "../../ledger/columns.tsx";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { listed } from "../../listed.ts";
import { useLoaded } from "../../loaded.ts";
import type { Checkable } from "../../proof/use_proof.ts";
import { useProofs } from "../../proof/use_proofs.ts";
import { dayMs, shortDay } from "../../time.ts";
import type { Statement } from "./load.ts";

type Listed = ApiAnswer<"listUnsettled">;
type Agreement = Listed["agreements"][number];
type Sale = Agreement["contracts"][number] & Pick<Agreement, "currency">;

const proofsMax = 100;

const words = inBothLanguages(
  {
    caption: "Accepted, not yet settled",
    unverified: "Amounts and statuses unverified",
    product: "Product",
    price: "Price",
    share: "Estimated share",
    acceptedOn: "Accepted",
    age: (day: string, days: number) => `${day} (${days} ${days === 1 ? "day" : "days"} ago)`,
    actor: "To be settled by",
    blocked: "Blocked, for example by a dispute or a freeze",
    none: "No accepted sale awaits settlement",
    counted: (open: string, proven: string) =>
      `Open contracts of the listed agreements, including those not yet accepted: ${open}. Confirmed by a proven count: ${proven}.`,
    omitted: "The list of unsettled sales is incomplete or altered",
    omittedHint: "The number of open contracts differs from its proof. Try another node.",
    unavailable: "The node did not list the unsettled sales (unverified)",
  },
  {
    caption: "已验收、未结算",
    unverified: "金额和状态未经验证",
    product: "数据产品",
    price: "价格",
    share: "预计分成",
    acceptedOn: "验收日期",
    age: (day, days) => `${day}（${days} 天前）`,
    actor: "应结算方",
    blocked: "结算受阻，例如存在争议或冻结",
    none: "没有已验收而待结算的交易",
    counted: (open, proven) =>
      `所列协议共有 ${open} 份未结合同（含尚未验收的），其中 ${proven} 份的数量已经证明。`,
    omitted: "未结算交易的列表不完整或已被改动",
    omittedHint: "未结合同的数量与证明不符。请换一个节点。",
    unavailable: "节点未列出未结算的交易（未经验证）",
  },
);

// A contract that pays royalties is listed under several agreements.
const distinct = (rows: Agreement["contracts"]) => new Set(rows.map(({ contract }) => contract)).size;

function countProof({ agreement, counter_version, contracts }: Agreement): Checkable {
  const rows = distinct(contracts);
  return {
    href: `/v1/proofs/${keyOf("counter", agreement)}/@open`,
    shown: [counter_version, rows],
    agrees: ({ version, fields }) => {
      if (Number((fields as { value?: string } | undefined)?.value ?? 0) === rows) return "same";
      return version === counter_version
        ? "other"
        : Number(version) > Number(counter_version)
          ? "newer"
          : "older";
    },
  };
}

export default function Unsettled({ of: { oid } }: { of: Statement }) {
  const say = words();
  const { value, problem } = useLoaded(
    (signal) => ask<Listed>(`/v1/reports/unsettled?payee=${encodeURIComponent(oid)}`, { signal }),
    [oid],
  );
  const agreements = value?.agreements ?? [];
  const proofs = useProofs(agreements.slice(0, proofsMax).map(countProof));
  if (problem) return <Banner tone="warning" title={say.unavailable} />;
  if (!value || agreements.length === 0) return null;
  const open = agreements.flatMap(({ contracts, currency }) =>
    contracts.map((one): Sale => ({ ...one, currency })),
  );
  const isChecking = proofs.length < Math.min(agreements.length, proofsMax);
  const proven = agreements.flatMap(({ contracts }, at) =>
    proofs[at]?.state === "matches" ? contracts : [],
  );
  const daysSince = (ms: string) => Math.floor((Number(value.ledger_time_ms) - Number(ms)) / dayMs);
  return (
    <section class="stack">
      {proofs.some(({ state }) => state === "differs") && (
        <Banner tone="down" title={say.omitted}>
          {say.omittedHint}
        </Banner>
      )}
      <Table<Sale>
        caption={[say.caption, " ", <small class="quiet">{say.unverified}</small>]}
        columns={[
          titleColumn(say.product, (sale) => sale.product),
          amountColumn(say.price, (sale) => sale.amount_minor),
          amountColumn(say.share, (sale) => sale.share_minor),
          textColumn(say.acceptedOn, ({ since_ms = "0" }) =>
            say.age(shortDay(since_ms), daysSince(since_ms)),
          ),
          {
            title: say.actor,
            show: ({ blocked, actors = [], seller = "", exchange = "" }) =>
              blocked
                ? say.blocked
                : listed(actors.map((role) => <Organisation oid={role === "seller" ? seller : exchange} />)),
          },
        ]}
        rows={open.filter(({ accepted }) => accepted).sort((a, b) => Number(a.since_ms) - Number(b.since_ms))}
        empty={<p class="quiet">{say.none}</p>}
        pageSize={5}
      />
      {!isChecking && <p class="quiet">{say.counted(count(distinct(open)), count(distinct(proven)))}</p>}
    </section>
  );
}
