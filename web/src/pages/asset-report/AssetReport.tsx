import { to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { FilterBar, Select } from "../../components/FilterBar.tsx";
import { lazy } from "../../components/lazy.tsx";
import { membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { words } from "../../ledger/asset_report/words.ts";
import { Organisation } from "../../ledger/NameLinks.tsx";
import { ledgerTime } from "../../ledger/queries.ts";
import { useLoaded } from "../../loaded.ts";
import { isoDay } from "../../time.ts";

const ProvenReport = lazy(() => import("./ProvenReport.tsx"));
const yearsOffered = 10;

/** "#/asset-report?year=2026". A supervisor selects the holder with `org`. */
export default membersOnly(({ who, query }) => {
  const say = words();
  const holder = query.get("org") ?? who.oid;
  return (
    <Answer of={useLoaded(ledgerTime, [])}>
      {(nowMs) => {
        const current = isoDay(nowMs).slice(0, 4);
        const years = Array.from({ length: yearsOffered }, (_, back) => String(Number(current) - back));
        const year = years.find((one) => one === query.get("year")) ?? current;
        const choose = (chosen: string) => location.assign(to("asset-report", { org: holder, year: chosen }));
        return (
          <>
            <PageHeader
              title={say.report}
              context={holder !== who.oid && <Organisation oid={holder} />}
              actions={
                <FilterBar>
                  <Select
                    label={say.year}
                    value={year}
                    options={years.map((one) => [one, one])}
                    onChange={choose}
                  />
                </FilterBar>
              }
            />
            <ProvenReport key={`${holder}/${year}`} holder={holder} year={year} />
          </>
        );
      }}
    </Answer>
  );
});
