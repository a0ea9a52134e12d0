// Where a rule stands in the manual that the gateway serves.

/** The id of a heading, as the manual's own links write it. */
export const anchorOf = (heading) =>
  heading
    .toLowerCase()
    .replace(/[^\p{L}\p{N} _-]/gu, "")
    .replaceAll(" ", "-");

/** Reads a citation such as "docs/reference/matching-rules.md, 16. Brackets". */
export function ruleLink(citation) {
  const [, page, section] = citation.match(/^docs\/(?:[a-z]+\/)?([a-z-]+)\.md, (.+)$/);
  const title = page.charAt(0).toUpperCase() + page.slice(1).replaceAll("-", " ");
  return { href: `manual/${page}.html#${anchorOf(section)}`, text: `${title}, ${section}` };
}
