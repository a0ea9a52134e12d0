// What a trader should know before an order goes out. The exchange has the last word.

import { abs, add, compare, divide, multiply, percentFrom, sign } from "../base/decimal.js";
import { accountOf, isDerivative, marginedIn, sizeText } from "../base/money.js";
import { becomesMarket, describe, legName, mayReduceOnly } from "../base/order.js";
import { hasControls, hasMarketCollar, hasSafeguards, isCall, marketOf, ordersOf, state } from "../base/state.js";
import { grouped, words } from "../base/words.js";
import { error, note, warning } from "../view/findings.js";
import { isBuy, meetsBook, oppositeLevels, reaches, sweep } from "./sweep.js";

const FAR_PERCENT = "5";
const UNLESS_REPLACED = ", unless an operator has replaced that price.";

const immediate = (text) => ({ ...warning(text), isImmediate: true });

/** The edge of the "Band" or the "Collar" on the order's losing side. */
const edgeOf = (order, asset, kind) => marketOf(asset).protection?.[`${isBuy(order) ? "upper" : "lower"}${kind}`];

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

/** An order that trades later, and without a limit, has no price that the page could show. */
function* ofUnknownPrice(order, asset) {
  if (!becomesMarket(order) || order.worstPrice || meetsBook(order, asset)) return;
  const price = order.type === "MARKET" ? "the auction's price" : "the book's prices after its trigger";
  yield note(`It has no limit, and takes ${price}.`);
}

function whyNoPrice(order, asset) {
  const levels = oppositeLevels(order, asset);
  if (!levels) return "The book is still loading.";
  if (levels.length > 0) return "The market has changed, and the order has no price yet. Send it again.";
  return `The book has no ${isBuy(order) ? "asks" : "bids"}, so the order has no price.`;
}

function* ofMatching(order, asset) {
  if (!meetsBook(order, asset)) return;
  if (!order.limit && !order.worstPrice) {
    yield error(whyNoPrice(order, asset));
    return;
  }
  const { offered, best, worst, cost } = sweep(order, asset);
  const isShort = compare(offered, order.qty) < 0;
  if (order.type === "MARKET" && isShort) yield warning(`The book shows only ${grouped(offered)} for this order.`);
  if (!worst) return;
  if (order.postOnly) {
    yield error("A post-only order at this price would trade.");
    return;
  }
  const band = edgeOf(order, asset, "Band");
  const collar = order.type === "MARKET" && hasMarketCollar() && edgeOf(order, asset, "Collar");
  const [limiter, edge] = collar && !reaches(order, collar, band) ? ["collar", collar] : ["band", band];
  const passesBand = edge && !reaches(order, edge, worst);
  if (passesBand) {
    const startsAuction = marketOf(asset).protection.auctionSeconds && order.timeInForce !== "FOK" && !order.minQty;
    yield warning(
      `It would breach the ${limiter} at ${edge}, and ${startsAuction ? "start a volatility auction" : "be cancelled there"}.`,
    );
  }
  const far = !order.limit && distance(worst, asset);
  if (far) yield warning(`It would trade as far as ${worst}, ${far}.`);
  const meets = (own) => own.standing === "ACTIVE" && isBuy(own) !== isBuy(order) && reaches(order, worst, own.limit);
  if (ordersOf(asset).some(meets)) yield warning("It may match your own order. Self-trade prevention then decides.");
  if (passesBand) return;
  const average = best === worst ? "" : ` The average price is ${divide(cost, offered, asset.priceDecimals + 2)}.`;
  yield note(`${isShort ? grouped(offered) : "All"} can trade immediately, at ${worst} or better.${average}`);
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
  const entry = order.limit ?? order.worstPrice ?? order.stopPrice ?? asset.last;
  const finding = (order.limit ?? order.worstPrice) && order.contingencyType ? error : warning;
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
  const edge = edgeOf(order, asset, "Collar");
  if (order.type !== "LIMIT" || !edge || reaches(order, edge, order.limit)) return;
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
  const rules = [ofPhase, ofTerms, ofCollar, ofPrices, ofMatching, ofUnknownPrice, ofLinks, ofLegs];
  return rules.flatMap((rule) => [...rule(order, asset)]);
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
  if (prices.stopPrice) found.push(...ofUnknownPrice(order, asset));
  return found;
}

/** Warns of the linked order that ends with this one. */
export function checkEnd({ ocoOrderID }) {
  const other = state.orders.get(ocoOrderID);
  return other ? [warning(`Its linked order ends with it. ${describe(other)}`)] : [];
}
