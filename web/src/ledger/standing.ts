// The node derives a subject's standing. A stored status can be proven, so the node may only refine it.

const refinements: Readonly<Partial<Record<string, readonly string[]>>> = {
  open: ["expired"],
  accepted: ["confirmed", "expired", "disputed"],
  signed: ["disputed"],
  funded: ["disputed"],
  delivering: ["redelivering", "disputed"],
  // A free milestone that is deemed accepted closes, and the next one's status follows.
  delivered: ["accepted", "closed", "signed", "funded", "delivering", "redelivering", "disputed"],
  settled: ["disputed"],
  closed: ["disputed"],
  terminated: ["disputed"],
  listed: ["upcoming", "expired", "over_cap"],
  granted: ["provided", "correcting", "expired"],
  suspended: ["expired"],
  ended: ["unanswered"],
  ordered: ["frozen"],
};

export function standingOf({
  standing = "",
  fields: { status = "" },
}: {
  standing?: string | undefined;
  fields: { status?: string };
}): string {
  return Object.hasOwn(refinements, status) && refinements[status]?.includes(standing) ? standing : status;
}
