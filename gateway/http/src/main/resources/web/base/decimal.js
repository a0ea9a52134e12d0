// Exact arithmetic on decimal strings. Floating point is only for pixels.

const DECIMAL = /^[+-]?(\d{1,40}\.?\d{0,40}|\.\d{1,40})$/;

export const isDecimal = (text) => typeof text === "string" && DECIMAL.test(text);

export const decimalsOf = (text) => text.split(".")[1]?.length ?? 0;

export function toUnits(text, decimals) {
  const [whole, fraction = ""] = text.split(".");
  return BigInt(whole + fraction.padEnd(decimals, "0"));
}

const magnitude = (units) => (units < 0n ? -units : units);

export function toText(units, decimals) {
  const digits = String(magnitude(units)).padStart(decimals + 1, "0");
  const unsigned = decimals === 0 ? digits : `${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`;
  return units < 0n ? `-${unsigned}` : unsigned;
}

function aligned(a, b) {
  const decimals = Math.max(decimalsOf(a), decimalsOf(b));
  return [toUnits(a, decimals), toUnits(b, decimals), decimals];
}

export function add(a, b) {
  const [x, y, decimals] = aligned(a, b);
  return toText(x + y, decimals);
}

export function subtract(a, b) {
  const [x, y, decimals] = aligned(a, b);
  return toText(x - y, decimals);
}

export function multiply(a, b) {
  return toText(toUnits(a, decimalsOf(a)) * toUnits(b, decimalsOf(b)), decimalsOf(a) + decimalsOf(b));
}

/** The quotient with that many decimals; a half is rounded away from zero. */
export function divide(a, b, decimals) {
  const [x, y] = aligned(a, b);
  const quotient = (2n * magnitude(x) * 10n ** BigInt(decimals) + magnitude(y)) / (2n * magnitude(y));
  return toText(x * y < 0n ? -quotient : quotient, decimals);
}

export const round = (text, decimals) => divide(text, "1", decimals);

/** -1, 0 or 1. It also orders 64-bit ids. */
export function compare(a, b) {
  const [x, y] = aligned(a, b);
  return Number(x > y) - Number(x < y);
}

export const sign = (text) => compare(text, "0");

export const abs = (text) => text.replace(/^[+-]/, "");

export function isMultiple(text, size) {
  const [x, y] = aligned(text, size);
  return x % y === 0n;
}

/** Moves by ticks or lots. From between two multiples, the first step ends on the next one. */
export function step(text, size, steps) {
  const [x, y] = aligned(text, size);
  const rest = ((x % y) + y) % y;
  const from = (x - rest) / y + (rest !== 0n && steps < 0 ? 1n : 0n);
  return multiply(String(from + BigInt(steps)), size);
}

/** A percentage of a positive quantity, rounded down to the lot. */
export const shareOf = (quantity, percent, lot) =>
  step(step(multiply(multiply(quantity, percent), "0.01"), lot, 1), lot, -1);

/** The tick nearest to a position on the chart. */
export const nearestTick = (number, tick) => multiply(String(BigInt(Math.round(number / Number(tick)))), tick);

/** The distance from a base in percent, or undefined if the base is not positive. */
export function percentFrom(base, text) {
  return sign(base) > 0 ? divide(multiply(subtract(text, base), "100"), base, 2) : undefined;
}
