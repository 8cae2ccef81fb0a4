import type { LucideIcon } from "lucide-preact";
import type { ComponentChildren } from "preact";

interface Props {
  readonly href: string;
  readonly icon: LucideIcon;
  readonly title: ComponentChildren;
  readonly subtitle: ComponentChildren;
  readonly badges?: ComponentChildren;
  readonly footer: ComponentChildren;
  /** Clipped after 3 lines. */
  readonly children: ComponentChildren;
}

/** A card in a <Grid>. The whole card is one link, so it cannot contain other controls. */
export function Tile({ href, icon: Icon, title, subtitle, badges, footer, children }: Props) {
  return (
    <article class="card tile">
      <div class="tile-heading">
        <Icon class="tile-icon" />
        <div>
          <h2>
            <a class="tile-link" href={href}>
              {title}
            </a>
          </h2>
          <p class="quiet">{subtitle}</p>
        </div>
      </div>
      <p class="tile-text">{children}</p>
      {badges}
      <div class="tile-footer spread">{footer}</div>
    </article>
  );
}
