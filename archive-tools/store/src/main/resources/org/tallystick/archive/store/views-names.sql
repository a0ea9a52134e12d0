-- Every instrument with its latest terms, in units. No symbol has a space, so one with an id after it is unique.
CREATE OR REPLACE VIEW instrument_states AS
SELECT i.instrument_id,
    coalesce(a.symbol, i.symbol) || CASE WHEN row_number() OVER (PARTITION BY coalesce(a.symbol, i.symbol) ORDER BY d.seq DESC NULLS FIRST) > 1
        THEN ' #' || i.instrument_id ELSE '' END AS symbol,
    coalesce(a.description, i.description) AS description, i.instrument_kind, i.price_decimals, i.qty_decimals,
    coalesce(a.tick_size_units, i.tick_size_units) AS tick_size_units, coalesce(a.lot_size_units, i.lot_size_units) AS lot_size_units,
    coalesce(a.min_qty_units, i.min_qty_units) AS min_qty_units, coalesce(a.max_qty_units, i.max_qty_units) AS max_qty_units,
    i.seq AS listed_seq, a.seq AS amended_seq, d.seq AS delisted_seq
FROM instruments i
LEFT JOIN (SELECT * FROM amendments WHERE seq IN (SELECT max(seq) FROM amendments GROUP BY instrument_id)) a ON a.instrument_id = i.instrument_id
LEFT JOIN delistings d ON d.instrument_id = i.instrument_id

-- Every participant. A closed one whose name was reused has its id after the name.
CREATE OR REPLACE VIEW participant_names AS
SELECT p.participant_id,
    CASE WHEN c.seq IS NOT NULL AND EXISTS (SELECT 1 FROM participants later WHERE later.name = p.name AND later.seq > c.seq)
        THEN p.name || ' #' || p.participant_id ELSE p.name END AS name,
    c.seq AS closed_seq
FROM participants p
LEFT JOIN closures c ON c.participant_id = p.participant_id AND c.account_id IS NULL

-- Every account with its participant, and the house. A closed one whose name was reused has its id after the name.
CREATE OR REPLACE VIEW account_names AS
SELECT a.account_id,
    CASE WHEN c.seq IS NOT NULL AND EXISTS (
            SELECT 1 FROM accounts later WHERE later.participant_id = a.participant_id AND later.name = a.name AND later.seq > c.seq)
        THEN a.name || ' #' || a.account_id ELSE a.name END AS name,
    a.participant_id, p.name AS participant
FROM accounts a
LEFT JOIN closures c ON c.account_id = a.account_id
LEFT JOIN participant_names p ON p.participant_id = a.participant_id
UNION ALL
SELECT 0, 'the house', NULL, NULL

-- The participants and accounts whose money is frozen now.
CREATE OR REPLACE VIEW current_freezes AS
SELECT f.participant_id, p.name AS participant, f.account_id, a.name AS account, f.engine_time AS changed_at, f.seq AS changed_seq
FROM freezes f
LEFT JOIN participant_names p ON p.participant_id = f.participant_id
LEFT JOIN accounts a ON a.account_id = f.account_id
WHERE f.seq IN (SELECT max(seq) FROM freezes GROUP BY participant_id, account_id) AND f.frozen
    AND p.closed_seq IS NULL AND NOT EXISTS (SELECT 1 FROM closures c WHERE c.account_id = f.account_id)

-- The participants that are open now, with their latest roles.
CREATE OR REPLACE VIEW current_participants AS
SELECT p.participant_id, p.name,
    CASE WHEN l.seq IS NULL THEN p.roles ELSE l.roles END AS roles,
    CASE WHEN l.seq IS NULL THEN p.represents ELSE l.represents END AS represents,
    p.participant_id IN (SELECT participant_id FROM current_freezes WHERE account_id IS NULL) AS frozen
FROM participants p
LEFT JOIN (
    SELECT * FROM participant_changes WHERE seq IN (SELECT max(seq) FROM participant_changes GROUP BY participant_id)
) l ON l.participant_id = p.participant_id
WHERE NOT EXISTS (SELECT 1 FROM closures c WHERE c.participant_id = p.participant_id AND c.account_id IS NULL)

-- The accounts that are open now.
CREATE OR REPLACE VIEW current_accounts AS
SELECT a.account_id, a.name, a.participant_id, p.name AS participant,
    p.frozen OR a.account_id IN (SELECT account_id FROM current_freezes WHERE account_id IS NOT NULL) AS frozen
FROM accounts a
JOIN current_participants p ON p.participant_id = a.participant_id
WHERE NOT EXISTS (SELECT 1 FROM closures c WHERE c.account_id = a.account_id)
