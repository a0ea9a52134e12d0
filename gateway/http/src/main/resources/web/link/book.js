// Applies messages of the book channel, and checks the result.

import { compare, sign } from "../base/decimal.js";

const CHECKED_LEVELS = 10;

export function crc32(text) {
  let crc = -1;
  for (let i = 0; i < text.length; i++) {
    crc ^= text.charCodeAt(i);
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

export function checksum({ bids, asks }) {
  const text = (levels) => levels.slice(0, CHECKED_LEVELS).map(([price, quantity]) => `${price}:${quantity}`);
  return crc32(`${text(bids).join(",")}|${text(asks).join(",")}`);
}

function put(levels, level, direction) {
  let low = 0;
  let high = levels.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compare(levels[middle][0], level[0]) * direction < 0) low = middle + 1;
    else high = middle;
  }
  levels.splice(low, levels[low]?.[0] === level[0] ? 1 : 0, ...(sign(level[1]) === 0 ? [] : [level]));
}

export function update(book, { bids, asks }) {
  for (const level of bids) put(book.bids, level, -1);
  for (const level of asks) put(book.asks, level, 1);
  return book;
}
