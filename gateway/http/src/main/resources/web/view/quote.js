// The selected instrument: its price, day, phase and auction, and the marks of a derivative.

import { abs, divide, multiply, percentFrom, round, sign } from "../base/decimal.js";
import { byId, figures, setText } from "../base/dom.js";
import { isDerivative, tradeValue } from "../base/money.js";
import { phaseOf } from "../base/shards.js";
import { draw, hasFairClearing, hasMeasuredLocks, hasSafeguards, isCall, state } from "../base/state.js";
import { dateAndClock, duration, grouped, money, signed, toneOfNumber, toneOfPhase, words } from "../base/words.js";

/** The change since the previous close; on the first day, since the open. */
export function showChange(node, { last, open, previousClose = open }) {
  const percent = last && previousClose && percentFrom(previousClose, last);
  setText(node, percent && `${signed(percent)}%`);
  node.className = `number ${toneOfNumber(percent)}`;
}

const showDay = figures("day", ["Bid", "Ask", "High", "Low", "Volume", "Last auction"]);
const showAuction = figures("auction", ["Indicative price", "Volume", "Surplus"]);

const showMarks = figures("marks", [
  "Mark",
  "Index",
  "Last funding",
  "Next funding",
  "Open interest",
  "Insurance fund",
]);

const surplusText = (surplus = "0") => grouped(abs(surplus)) + [" to sell", "", " to buy"][sign(surplus) + 1];

/** What a lot paid, as a share of its value. */
function fundingText({ fundingPerLot, price }, asset) {
  const percent = divide(multiply(fundingPerLot, "100"), tradeValue(asset, asset.lotSize, price), 4);
  return `${signed(percent)}%`;
}

const fundingTitle = ({ fundingPerLot, time }) =>
  `${sign(fundingPerLot) < 0 ? "Shorts" : "Longs"} paid this funding at ${dateAndClock(time)} UTC`;

function staleText({ heldPrice, heldKind, anchor, anchorTime }) {
  const cause = heldPrice
    ? `the ${heldKind === "FINAL" ? "final price" : heldKind.toLowerCase()} ${heldPrice} is too far from ${anchor}, and awaits an operator`
    : `the last external price is from ${dateAndClock(anchorTime)} UTC`;
  const locked = hasMeasuredLocks() ? "The position's value" : "Its collateral";
  const lock = hasFairClearing() ? ` ${locked} cannot be spent or withdrawn.` : "";
  return `Stale prices: ${cause}. Only orders that reduce a position are accepted.${lock}`;
}

const unprotectedText = () =>
  `Unprotected: ${hasSafeguards() ? "without an index" : "until the exchange is upgraded"}, other traders can move a computed mark price freely.`;

draw(["marks", "session"], () => {
  const { stale, unprotected } = state.marks;
  byId("safeguards").hidden = !stale && !unprotected;
  setText(
    byId("safeguards"),
    [stale && staleText(state.marks), unprotected && unprotectedText()].filter(Boolean).join(" "),
  );
});

/** The rate and time of the exchange's next funding; else the time by a price feed's schedule, if the gateway has one. */
function fundingCountdown({ ticker, clearing }) {
  const { nextFundingTime, nextFundingRate } = state.marks;
  if (nextFundingTime && state.time) {
    const percent = signed(round(multiply(nextFundingRate, "100"), 4));
    return `${percent}% in ${duration(Date.parse(nextFundingTime) - Date.parse(state.time))}`;
  }
  const { intervalMs } =
    state.session.fundingSchedules?.find((each) => each.ticker === ticker && !each.byExchange) ?? {};
  const isScheduled = intervalMs && state.time && clearing.kind === "PERPETUAL" && !state.marks.expired;
  return isScheduled ? `in ${duration(intervalMs - (Date.parse(state.time) % intervalMs))}` : undefined;
}

draw(["asset", "marks", "time", "session"], () => {
  const { asset } = state;
  const { mark, index, funding, pool, openInterest } = state.marks;
  byId("marks").hidden = !isDerivative(asset);
  if (!isDerivative(asset)) return;
  byId("marks").dataset.kind = asset.clearing.kind;
  byId("marks").children[2].title = funding ? fundingTitle(funding) : "";
  const countdown = fundingCountdown(asset);
  byId("marks").children[3].hidden = !countdown;
  byId("marks").children[3].title = "Longs pay a positive rate, and shorts a negative one. It changes with the prices";
  showMarks(
    mark,
    index,
    funding && fundingText(funding, asset),
    countdown,
    grouped(openInterest),
    money(pool, asset.clearing.currency),
  );
});

draw(["asset", "assets", "auction", "marks", "shards"], () => {
  const asset = state.asset ?? {};
  const { indicative, uncross } = state.auction;
  document.title = asset.ticker ? `${asset.ticker} · Tallystick` : "Tallystick";
  setText(byId("symbol"), asset.ticker);
  setText(byId("last"), asset.last);
  showChange(byId("change"), asset);
  for (const badge of [byId("phase"), byId("ticket-phase")]) {
    setText(badge, state.marks.expired ? "Expired" : words(phaseOf(asset)));
    badge.className = `badge push ${toneOfPhase(phaseOf(asset))}`;
  }
  // One strip takes the other's place, so nothing below them moves.
  byId("day").hidden = isCall(asset.phase);
  byId("auction").hidden = !isCall(asset.phase);
  showDay(asset.bid, asset.ask, asset.high, asset.low, grouped(asset.volume), uncross?.price);
  showAuction(
    indicative?.price ?? "Nothing would trade",
    grouped(indicative?.volume),
    surplusText(indicative?.surplus),
  );
});
