// The rules behind each reason to reject an order, and behind an `ALERT`.
// The gateway fills this table from its explanations of events when it serves the file.

export const CITED_RULES = {};
