// One labelled field. Arrow keys and two buttons step a number in ticks or lots.

import { compare, isDecimal, isMultiple, round, sign, step } from "../base/decimal.js";
import { arrowSteps, button, element } from "../base/dom.js";
import { hasFairClearing } from "../base/state.js";
import { grouped, readTime } from "../base/words.js";

const sizeOf = (kind, asset) => ({ price: asset.tickSize, quantity: asset.lotSize, integer: "1" })[kind];

const mustBePositive = (kind, asset) => kind === "quantity" || (kind === "price" && asset.kind !== "SPREAD");

const NUMBERS = ["price", "quantity", "amount", "rate"];
const GROUPED = /^[+-]?[1-9]\d{0,2}(,\d{3})+(\.\d*)?$/;
/** The comma of "1,950" separates decimals in some countries, and thousands in others. */
const AMBIGUOUS = /^[+-]?[1-9]\d{0,2},\d{3}$/;

/** The text of a field. A number comes with a decimal point and without grouping, unless it can be read in two ways. */
export function textOf({ kind, control }) {
  const text = control.value.trim();
  if (!NUMBERS.includes(kind) || AMBIGUOUS.test(text)) return text;
  const number = GROUPED.test(text) ? text.replaceAll(",", "") : text.replace(",", ".");
  return isDecimal(number) ? number : text;
}

function noNumber(label, text) {
  if (!AMBIGUOUS.test(text)) return `${label}: "${text}" is not a number. Use digits and a point.`;
  return `${label}: "${text}" can be read in two ways. Write ${text.replace(",", "")} or ${text.replace(",", ".")}.`;
}

/** The value so many steps away, but no lower than the instrument allows. */
export function stepped(kind, text, steps, asset) {
  const size = sizeOf(kind, asset);
  const next = step(text, size, steps);
  return mustBePositive(kind, asset) && sign(next) <= 0 ? size : next;
}

/** What is wrong with an amount of a currency, if anything. */
export function amountFault(label, text, { currency, decimals }) {
  if (!text) return `${label} is missing.`;
  if (!isDecimal(text)) return noNumber(label, text);
  if (sign(text) <= 0) return `${label} must be above zero.`;
  return compare(text, round(text, decimals)) === 0 ? undefined : `${label}: ${currency} has ${decimals} decimals.`;
}

export const leastQty = (asset, isReduceOnly) => (isReduceOnly && hasFairClearing() ? asset.lotSize : asset.minQty);

/** What is wrong with the text of a field, if anything. */
export function faultOf({ kind, name, label, optional }, text, asset, isReduceOnly) {
  if (["choice", "flag", "text"].includes(kind)) return undefined;
  if (!text) return optional ? undefined : `${label} is missing.`;
  if (kind === "time") return readTime(text) ? undefined : "Write the time like 2027-03-02 17:30.";
  if (kind === "integer") return /^-?\d{1,19}$/.test(text) ? undefined : `${label}: "${text}" is not a whole number.`;
  if (!isDecimal(text)) return noNumber(label, text);
  if (kind === "rate") return undefined;
  if (kind === "amount") return sign(text) > 0 ? undefined : `${label} must be above zero.`;
  if (mustBePositive(kind, asset) && sign(text) <= 0) return `${label} must be above zero.`;
  const size = sizeOf(kind, asset);
  if (!isMultiple(text, size)) {
    const near = new Set([-1, 1].map((steps) => stepped(kind, text, steps, asset)));
    return `${label} ${text} is not a multiple of the ${kind === "price" ? "tick" : "lot"} size ${size}. Use ${[...near].join(" or ")}.`;
  }
  const least = leastQty(asset, isReduceOnly);
  if (name === "qty" && (compare(text, least) < 0 || compare(text, asset.maxQty) > 0)) {
    return `${label} must be from ${grouped(least)} to ${grouped(asset.maxQty)}.`;
  }
  return undefined;
}

function steppers({ kind, label }, control, assetOf) {
  const move = (steps) => {
    const asset = assetOf();
    if (!asset) return;
    const start = (kind === "price" && (asset.last ?? asset.bid ?? asset.ask)) || "0";
    const text = textOf({ kind, control }) || start;
    if (!isDecimal(text)) return;
    control.value = stepped(kind, text, steps, asset);
    control.dispatchEvent(new Event("input", { bubbles: true }));
  };
  control.inputMode = "decimal";
  control.onkeydown = (event) => {
    if (arrowSteps(event) === 0) return;
    event.preventDefault();
    move(arrowSteps(event));
  };
  return [
    button("−", () => move(-1), { tabIndex: -1, ariaLabel: `${label} down` }),
    button("+", () => move(1), { tabIndex: -1, ariaLabel: `${label} up` }),
  ];
}

/** Adds the elements `row` and `control` to the description of a field. */
export function createInput(form, field, assetOf) {
  const id = `${form}-${field.name}`;
  const control = element(field.kind === "choice" ? "select" : "input", { id });
  const row = element("div", { className: "field" }, element("label", { htmlFor: id }, field.label), control);
  if (field.kind === "flag") {
    control.type = "checkbox";
  } else if (field.kind === "time") {
    control.placeholder = "YYYY-MM-DD hh:mm";
  } else if (field.kind !== "choice") {
    control.placeholder = field.optional ? "optional" : "";
    if (["amount", "rate"].includes(field.kind)) control.inputMode = "decimal";
    else if (field.kind !== "text") row.append(...steppers(field, control, assetOf));
  }
  return { ...field, row, control };
}

/** A row of buttons from 25% to 100%. */
export function createShares(id, choose) {
  const buttons = ["25", "50", "75", "100"].map((percent) =>
    button(
      `${percent}%`,
      ({ target }) => {
        choose(percent);
        target.dispatchEvent(new Event("input", { bubbles: true }));
      },
      { value: percent },
    ),
  );
  return element("div", { id, className: "buttons shares" }, ...buttons);
}
