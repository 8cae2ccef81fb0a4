import type { TitleStory } from "circula/internal";
import { to } from "../../address.ts";
import { Banner } from "../../components/Banner.tsx";
import { words } from "../../ledger/restriction/words.ts";
import { Party } from "../../titles/Party.tsx";
import { standingOf } from "../../titles/standing.ts";

/** A notice for each order on a source, which the title's own holders may not know of. */
export function InheritedFreezes({ story }: { story: TitleStory }) {
  const say = words();
  const orders = standingOf(story).freezes.filter(({ facts }) => facts.source);
  return orders.map(({ id, kind, facts }) => (
    <Banner key={id} tone="frozen">
      <p>
        {say.frozenBy(
          <Party id={facts.by} story={story} />,
          <Party id={facts.source} story={story} />,
          true,
          kind === "recalled" ? say.hasRecalled : say.hasFrozen,
        )}
      </p>
      <a href={to("regulatory-orders", id)}>{say.order}</a>
    </Banner>
  ));
}
