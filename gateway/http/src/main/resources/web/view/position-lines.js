// The entry price and the liquidation price of each position in a derivative, as lines on the chart.

import { button, element, span } from "../base/dom.js";
import { accountName, averageText, marginedIn, ownAccounts, sizeText } from "../base/money.js";
import { may, state } from "../base/state.js";
import { signed, words } from "../base/words.js";
import { askClose } from "../ticket/close.js";
import { LineStyle } from "../vendor/lightweight-charts.js";
import { prices } from "./chart.js";
import { colour } from "./layout.js";

/** Each as `{key, position, field}`, where the field of the position has the price. */
export const positionPrices = () =>
  marginedIn(state.asset).flatMap((position) =>
    ["averagePrice", "liquidationPrice"]
      .filter((field) => position[field])
      .map((field) => ({ key: `${field} ${position.accountID}`, position, field })),
  );

export class PositionLine {
  constructor({ field }) {
    this.isEntry = field === "averagePrice";
    this.tone = this.isEntry ? "accent" : "sell";
    this.grip = span("tag");
    this.close = button("Close", () => askClose(this.position), { className: "close" });
    this.node = element("div", { className: `order-line position-line ${this.tone}` }, this.grip, this.close);
    this.stroke = prices.createPriceLine({
      price: 0,
      lineWidth: 2,
      lineStyle: this.isEntry ? LineStyle.Solid : LineStyle.Dotted,
    });
  }

  update({ position, field }) {
    this.position = position;
    this.price = this.isEntry ? averageText(position) : position[field];
    const account = ownAccounts().length > 1 && marginedIn(state.asset).length > 1;
    const what = this.isEntry ? words(sizeText(position)) : "Liquidation";
    this.label = account ? `${accountName(position.accountID)}: ${what}` : what;
    this.suffix = this.isEntry ? ` · ${signed(position.unrealizedProfit)}` : "";
    this.close.hidden = !this.isEntry || !may("trade");
    this.close.ariaLabel = `Close: ${sizeText(position)} ${position.ticker}`;
    this.stroke.applyOptions({
      price: Number(this.price),
      color: colour(this.tone),
      axisLabelTextColor: colour("panel"),
    });
  }
}
