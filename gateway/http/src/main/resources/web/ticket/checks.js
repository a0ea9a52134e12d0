// What a trader should know before an order goes out. The exchange has the last word.
// An error stops the order, a warning needs a confirmation, a note only informs.

import { abs, add, compare, multiply, percentFrom, sign } from "../base/decimal.js";
import { isDerivative, marginedIn, sizeText } from "../base/money.js";
import { legName, mayReduceOnly } from "../base/order.js";
import { hasControls, hasMarketCollar, hasSafeguards, isCall, ordersOf, state } from "../base/state.js";
import { grouped, words } from "../base/words.js";

const FAR_PERCENT = "5";
const UNLESS_REPLACED = ", unless an operator has replaced that price.";

export const error = (text) => ({ level: "error", text });
const warning = (text) => ({ level: "warning", text });
const immediate = (text) => ({ ...warning(text), isImmediate: true });
const note = (text) => ({ level: "note", text });

const isBuy = (order) => order.side === "BUY";

const accountOf = (order) => order.account ?? state.session.user?.accounts[0]?.accountID;

/** Whether the first price is at or above the second for a buy, at or below it for a sell. */
const reaches = (order, a, b) => Boolean(a && b) && compare(a, b) * (isBuy(order) ? 1 : -1) >= 0;

/** The edge of the "Band" or the "Collar" on the order's losing side. */
const edgeOf = (order, kind) => state.protection?.[`${isBuy(order) ? "upper" : "lower"}${kind}`];

function distance(price, asset) {
  const reference = asset.last ?? asset.bid ?? asset.ask;
  const percent = price && reference && asset.kind !== "SPREAD" && percentFrom(reference, price);
  return percent && compare(abs(percent), FAR_PERCENT) > 0 && `${abs(percent)}% away from the market at ${reference}`;
}

function* ofPhase(order, { phase, ticker }) {
  if (order.type === "ALERT") return;
  if (ticker === state.asset?.ticker && state.marks.expired) {
    yield error(`${ticker} has expired.`);
  } else if (phase === "HALTED" || phase === "CLOSED") {
    yield error(`${ticker} is ${words(phase).toLowerCase()}. You can only cancel and reduce.`);
  } else if (isCall(phase)) {
    const needsMatching =
      ["IOC", "FOK"].includes(order.timeInForce) || order.type === "MARKET_TO_LIMIT" || order.worstPrice;
    yield needsMatching ? error("This order needs continuous trading.") : note("Nothing trades until the uncross.");
  }
}

function* ofTerms(order) {
  if (order.displayQty && compare(order.displayQty, order.qty) > 0) yield error("The slice is above the quantity.");
  if (order.minQty && compare(order.minQty, order.qty) > 0) yield error("The minimum fill is above the quantity.");
  if (order.reduceOnly && ![order, order.oco ?? order].every(mayReduceOnly)) {
    yield error(
      "Until this exchange is upgraded, reduce-only is for orders that cannot rest: market, stop, immediate or cancel, fill or kill.",
    );
  }
  if (Date.parse(order.expireTime) <= Date.parse(state.time)) yield error("That time has passed at the exchange.");
}

/** How much the displayed book offers to the order, and down to which price. */
function sweep(order, levels) {
  const limit = order.type === "MARKET_TO_LIMIT" ? levels[0]?.[0] : (order.limit ?? order.worstPrice);
  let offered = "0";
  let worst;
  for (const [price, quantity] of levels) {
    if (compare(offered, order.qty) >= 0 || (limit && !reaches(order, limit, price))) break;
    offered = add(offered, quantity);
    worst = price;
  }
  return { offered, worst };
}

function* ofMatching(order, asset) {
  if (asset !== state.asset || !state.book || asset.phase !== "CONTINUOUS") return;
  if (!["LIMIT", "MARKET", "MARKET_TO_LIMIT"].includes(order.type) || order.timeInForce.startsWith("AT_")) return;
  const { offered, worst } = sweep(order, isBuy(order) ? state.book.asks : state.book.bids);
  const isShort = compare(offered, order.qty) < 0;
  if (order.type === "MARKET" && isShort) yield warning(`The book shows only ${grouped(offered)} for this order.`);
  if (!worst) return;
  if (order.postOnly) {
    yield error("A post-only order at this price would trade.");
    return;
  }
  const band = edgeOf(order, "Band");
  const collar = order.type === "MARKET" && hasMarketCollar() && edgeOf(order, "Collar");
  const [limiter, edge] = collar && !reaches(order, collar, band) ? ["collar", collar] : ["band", band];
  const passesBand = edge && !reaches(order, edge, worst);
  if (passesBand) {
    const startsAuction = state.protection.auctionSeconds && order.timeInForce !== "FOK" && !order.minQty;
    yield warning(
      `It would breach the ${limiter} at ${edge}, and ${startsAuction ? "start a volatility auction" : "be cancelled there"}.`,
    );
  }
  const far = !order.limit && distance(worst, asset);
  if (far) yield warning(`It would trade as far as ${worst}, ${far}.`);
  const meets = (own) => own.standing === "ACTIVE" && isBuy(own) !== isBuy(order) && reaches(order, worst, own.limit);
  if (ordersOf(asset).some(meets)) yield warning("It may match your own order. Self-trade prevention then decides.");
  if (!passesBand) yield note(`${isShort ? grouped(offered) : "All"} can trade immediately, at ${worst} or better.`);
}

function* ofPrices(order, asset) {
  const far = distance(order.limit, asset);
  if (far) yield warning(`The price ${order.limit} is ${far}.`);
  const [watched, price] = order.onMark ? ["mark", asset.mark] : ["last price", asset.last];
  if (reaches(order, price, order.stopPrice)) {
    // After an operator's reference price, the exchange ignores the last price. Market data does not show that.
    const text = `The ${watched} ${price} has reached the stop ${order.stopPrice}: it triggers immediately`;
    yield order.onMark ? immediate(`${text}.`) : { ...warning(`${text}${UNLESS_REPLACED}`), isLikelyImmediate: true };
  }
  if (!order.triggerPrice) return;
  const limit = add(order.triggerPrice, multiply(order.priceOffset ?? "0", asset.tickSize));
  if (order.type === "DARK") yield note(`Once triggered, its limit is ${limit}.`);
  if (!asset.last) {
    if (!order.direction) yield warning("There is no last price yet. Without a direction, it may be rejected.");
  } else if (
    [0, { AT_OR_ABOVE: 1, AT_OR_BELOW: -1 }[order.direction]].includes(compare(asset.last, order.triggerPrice))
  ) {
    yield warning(`The last price ${asset.last} has reached the trigger: it triggers immediately${UNLESS_REPLACED}`);
  }
}

function* ofLinks(order, asset) {
  if (order.oco) yield* [...ofPrices(order.oco, asset), ...ofMatching(order.oco, asset)];
  if (!("takeProfit" in order)) return;
  const { takeProfit, stopLoss } = order;
  if (!takeProfit && !stopLoss) yield error("A bracket needs a take-profit or a stop-loss.");
  else if (!hasControls() && !(takeProfit && stopLoss)) yield error("This exchange needs both legs of a bracket.");
  const entry = order.limit ?? order.stopPrice ?? asset.last;
  const finding = order.limit && order.contingencyType ? error : warning;
  if (reaches(order, entry, takeProfit?.limit)) yield finding(`The take-profit makes no profit from ${entry}.`);
  if (reaches(order, stopLoss?.stopPrice, entry)) yield finding(`The stop-loss triggers with a fill at ${entry}.`);
}

function* ofLegs(order, asset) {
  const legs = isDerivative(asset) ? [order.takeProfit, order.stopLoss].filter(Boolean) : [];
  for (const leg of legs.filter(({ reduceOnly }) => !reduceOnly)) {
    yield note(`This exchange cannot make the ${legName(leg)} reduce-only. Cancel it if you close the position.`);
  }
  const opposes = ({ accountID, qty }) => accountID === accountOf(order) && sign(qty) === (isBuy(order) ? -1 : 1);
  const opposite = legs.length > 0 && hasSafeguards() && marginedIn(asset).find(opposes);
  if (opposite) {
    yield warning(
      `You are ${sizeText(opposite)}, and the legs are reduce-only. A fill that does not reverse your position ends the bracket.`,
    );
  }
}

function* ofCollar(order, asset) {
  const edge = asset === state.asset && edgeOf(order, "Collar");
  const takesBest = order.type === "MARKET_TO_LIMIT" && hasMarketCollar();
  const limit = takesBest ? asset[isBuy(order) ? "ask" : "bid"] : order.type === "LIMIT" && order.limit;
  if (!limit || !edge || reaches(order, edge, limit)) return;
  yield error(`The collar allows a ${isBuy(order) ? "buy up" : "sell down"} to ${edge}.`);
}

/** Only the exchange knows through which session the order will come, so it judges the blocks of sessions. */
function* ofBlocks(order, { shard }) {
  const account = accountOf(order);
  const block = state.blocks
    .filter((each) => each.shard === shard)
    .find(({ accountID = account, sessionID }) => accountID === account && !sessionID);
  if (!block || order.type === "ALERT") return;
  const [who, whom] = block.accountID ? ["This account is", "it"] : ["You are", "you"];
  const how = { KILLED: " by a kill switch", FROZEN: " by a freeze" }[block.status] ?? "";
  yield error(`${who} blocked${how}. New orders are rejected until an operator releases ${whom}.`);
}

/** Findings about an order whose fields are each valid. */
export function check(order, asset) {
  const blocks = [...ofBlocks(order, asset)];
  if (blocks.length > 0) return blocks;
  return [ofPhase, ofTerms, ofCollar, ofPrices, ofMatching, ofLinks, ofLegs].flatMap((rule) => [...rule(order, asset)]);
}

/** Warnings about new prices of an open order. A slip of the hand must not trade unasked. */
export function checkMove(order, prices, asset) {
  if (order.standing === "HELD") return [];
  const dark = { DARK_ABOVE: "AT_OR_ABOVE", DARK_BELOW: "AT_OR_BELOW" }[order.type];
  const moved = dark ? { limit: prices.limit, triggerPrice: prices.stopPrice } : prices;
  const found = [
    ...ofPrices({ side: order.side, onMark: order.onMark, direction: dark ?? order.direction, ...moved }, asset),
  ];
  const best = isBuy(order) ? asset.ask : asset.bid;
  const canTrade = order.standing === "ACTIVE" && order.type !== "PEGGED" && asset.phase === "CONTINUOUS";
  if (canTrade && reaches(order, prices.limit, best))
    found.push(immediate(`At ${prices.limit} it would trade immediately.`));
  return found;
}
