// One application from data to listing: its plan, its progress and, on the seller's turn, its form.

import { useState } from "preact/hooks";
import { type PageProps, to } from "../../address.ts";
import { Answer } from "../../components/Answer.tsx";
import { Banner } from "../../components/Banner.tsx";
import { Button } from "../../components/Button.tsx";
import { lazy } from "../../components/lazy.tsx";
import { type MemberPageProps, membersOnly } from "../../components/members_only.tsx";
import { PageHeader } from "../../components/PageHeader.tsx";
import { UserText } from "../../components/UserText.tsx";
import { withPortal } from "../../documents/with_portal.tsx";
import { textOf } from "../../forms/values.ts";
import { isProduct, type Title } from "../../ledger/holdings.ts";
import { isLive, loadOffers } from "../../ledger/offers.ts";
import { RestrictionNotice } from "../../ledger/restriction/Restriction.tsx";
import { Status } from "../../ledger/Status.tsx";
import { MissingFilings } from "../../ledger/security/MissingFilings.tsx";
import { useLoaded } from "../../loaded.ts";
import { discard, type Found } from "../../selling/portal_copy.ts";
import type { Position, Stage } from "../../selling/progress.ts";
import { Assessment } from "./Assessment.tsx";
import { type Flow, loadFlow } from "./flow.ts";
import { ListingTable } from "./ListingTable.tsx";
import { Plan } from "./Plan.tsx";
import { Ended, NextParty, Objections, RequestNotice } from "./Waiting.tsx";
import { words } from "./words.ts";

const Application = lazy(() => import("./forms/Application.tsx"));
const RegistrarThread = withPortal(() => import("./RegistrarThread.tsx"));
const HostedData = withPortal(() => import("./HostedData.tsx"));
const refreshMs = 3000;

/** `?stage=` opens a form out of turn: to apply again, to change a split or to list at a second exchange. */
function locate({ progress, request }: Flow, query: PageProps["query"]): Position {
  const wanted = query.get("stage");
  if (!progress) {
    if (request) return { stage: request.stage, turn: "signers" };
    return { stage: wanted === "product" ? wanted : "data", turn: "seller" };
  }
  const { state, stage, title } = progress;
  const possible: Stage[] = state === "certified" ? ["split"] : progress.turn === "ended" ? [stage] : [];
  if (state === "certified" && isProduct(title.id)) possible.push("listing");
  const opened = possible.find((one) => one === wanted);
  return opened ? { stage: opened, turn: "seller" } : progress;
}

export default membersOnly(function Sell(props) {
  // Each signature discards the loaded state, so that a completed form cannot reappear.
  const [round, setRound] = useState(0);
  const reopen = (title: string) => {
    location.hash = to("sell", title);
    setRound((count) => count + 1);
  };
  return <LiveFlow key={round} {...props} reopen={reopen} />;
});

function LiveFlow({ who, path, query, reopen }: MemberPageProps & Pick<StepsProps, "reopen">) {
  const id = path[0] ?? query.get("product") ?? undefined;
  const [known] = useState(() => new Map<string, Found>());
  const flow = useLoaded((signal) => loadFlow(who.oid, id, known, signal), [id], {
    everyMs: id ? refreshMs : 0,
  });
  return (
    <Answer of={flow}>{(value) => <Steps flow={value} {...locate(value, query)} reopen={reopen} />}</Answer>
  );
}

interface StepsProps extends Position {
  readonly flow: Flow;
  readonly reopen: (title: string) => void;
}

function Steps({ flow, stage, turn, reopen }: StepsProps) {
  const { seller, progress, request, restriction, key = "", saved, place = "none", withheld } = flow;
  const say = words();
  const id = progress?.title.id;
  const list = (id ? isProduct(id) : stage === "product") ? "products" : "data";
  const restart = (stage: Stage) => (id ? to("sell", id, { stage }) : to("sell", { stage }));
  const isWaiting = turn === "registrar" || turn === "scheduled";
  const isUnderway = turn !== "done" && turn !== "ended" && turn !== "signers" && stage !== "split";
  const plan = stage !== "split" && <Plan {...{ seller, stage, turn }} />;
  const { assessor } = saved?.entries.assessment ?? {};
  const imported = stage === "listing" && turn === "seller" ? saved?.imported : undefined;
  return (
    <>
      <PageHeader
        context={<a href={to(list)}>{say[list].title}</a>}
        title={progress ? <UserText text={progress.title.name} most={80} /> : say.sell}
        status={!restriction && <Status of={progress?.state} />}
        actions={[
          id && <Button href={to("title", id)}>{say.viewOwnership}</Button>,
          !id && stage === "data" && <Button href={restart("product")}>{say.alreadyRegistered}</Button>,
          turn === "done" && <Button href={restart("listing")}>{say.listElsewhere}</Button>,
          progress?.state === "certified" && stage !== "split" && (
            <Button href={restart("split")}>{progress.agreement ? say.changeSplit : say[list].split}</Button>
          ),
        ]}
      >
        {!id && turn === "seller" && say.signatures(stage === "data" ? 3 : 2)}
      </PageHeader>
      {turn !== "seller" && plan}
      {restriction && <RestrictionNotice of={restriction} />}
      {progress && <MissingFilings tasks={progress.tasks} reader={seller.oid} />}
      {progress && <Objections progress={progress} seller={seller} />}
      {request && turn !== "ended" && (
        <RequestNotice request={request} restart={turn === "seller" ? undefined : restart(request.stage)} />
      )}
      {progress && isWaiting && (
        <Banner tone="pending" title={say.waiting[turn]}>
          <NextParty progress={progress} seller={seller} />
        </Banner>
      )}
      {progress?.lacksAssessment && isUnderway && (
        <Assessment
          product={progress.title.id}
          chosen={textOf(assessor)}
          report={progress.report}
          isImported={Boolean(saved?.imported)}
        />
      )}
      {id && isUnderway && (
        <p class="quiet">
          {saved?.imported ? say.imported : say.savedAt[place]}{" "}
          {saved && (
            <Button kind="link" onClick={() => discard(key, id).then(() => reopen(id))}>
              {say.discard}
            </Button>
          )}
        </p>
      )}
      {isUnderway && withheld?.shares && <Banner tone="warning">{say.sharesWithheld}</Banner>}
      {isUnderway && withheld?.files && <Banner tone="warning">{say.filesWithheld}</Banner>}
      {imported && !progress?.lacksAssessment && (
        <div class="actions">
          <Button kind="primary" href={to("import", "products", { rows: imported })}>
            {say.continueImport}
          </Button>
        </div>
      )}
      {turn === "seller" && !imported && (
        <Application key={stage + place} {...{ flow, stage }} onSigned={reopen} />
      )}
      {turn === "seller" && plan}
      {progress && turn === "registrar" && <RegistrarThread title={progress.title} />}
      {progress && turn === "ended" && <Ended {...progress} />}
      {progress && turn === "done" && <OnSale product={progress.title} />}
      {progress?.state === "certified" && list === "products" && turn !== "seller" && (
        <HostedData {...{ flow, progress }} />
      )}
    </>
  );
}

function OnSale({ product }: { product: Title }) {
  const offers = useLoaded((signal) => loadOffers([product], signal), [product.id], { everyMs: refreshMs });
  return (
    <Answer of={offers} isPart>
      {(rows) => (
        <ListingTable caption={words().listings.title} rows={rows.filter(({ listing }) => isLive(listing))} />
      )}
    </Answer>
  );
}
