-- Both sides of every transfer, in units. Only the ledger account POOL has a pool_id, which is its instrument.
CREATE OR REPLACE VIEW ledger_entries AS
SELECT seq, engine_time, engine_time_ns, log_position, kind, asset_id, from_ledger AS ledger, from_account_id AS account_id,
    CASE WHEN from_ledger = 'POOL' THEN instrument_id END AS pool_id, -amount_units AS change_units, from_balance_units AS balance_units,
    to_ledger AS other_ledger, to_account_id AS other_account_id, instrument_id, cause_id
FROM transfers
UNION ALL
SELECT seq, engine_time, engine_time_ns, log_position, kind, asset_id, to_ledger, to_account_id,
    CASE WHEN to_ledger = 'POOL' THEN instrument_id END, amount_units, to_balance_units,
    from_ledger, from_account_id, instrument_id, cause_id
FROM transfers

-- Every ledger account, in units: the balance that its last transfer states, and the sum of all its transfers.
CREATE OR REPLACE VIEW ledger_balances AS
SELECT asset_id, ledger, account_id, pool_id, (max(ARRAY[seq, balance_units]))[2] AS balance_units, sum(change_units) AS booked_units, max(seq) AS seq
FROM ledger_entries
GROUP BY 1, 2, 3, 4

-- What changed the balance of an account: ask for one account_id, in the order of seq. The greatest pair of seq and hold is the latest.
CREATE OR REPLACE VIEW statements AS
SELECT e.account_id, n.participant, n.name AS account, e.seq, e.engine_time, e.engine_time_ns, e.log_position, a.asset, e.kind,
    scaled(e.change_units, a.amount_unit) AS amount,
    scaled(e.balance_units + e.hold_units, a.amount_unit) AS balance,
    scaled(e.hold_units, a.amount_unit) AS hold,
    i.symbol, e.other_ledger, e.other_account_id,
    CASE WHEN e.kind IN ('TRADE', 'FEE', 'REBATE', 'BUST') THEN e.cause_id END AS trade_id,
    CASE WHEN e.kind IN ('DEPOSIT', 'WITHDRAWAL', 'TRANSFER', 'TO_SHARD', 'FROM_SHARD', 'SHARD_RETURN') THEN e.cause_id END AS reference
FROM (
    SELECT *, (max(CASE WHEN ledger = 'HOLD' THEN ARRAY[seq, balance_units] ELSE ARRAY[0, 0] END)
        OVER (PARTITION BY account_id, asset_id ORDER BY seq))[2] AS hold_units
    FROM ledger_entries
    WHERE account_id IS NOT NULL
) e
JOIN asset_units a ON a.asset_id = e.asset_id
LEFT JOIN account_names n ON n.account_id = e.account_id
LEFT JOIN instrument_states i ON i.instrument_id = e.instrument_id
WHERE e.kind NOT IN ('HOLD', 'RELEASE')

-- What every open account has now.
CREATE OR REPLACE VIEW current_balances AS
SELECT b.account_id, n.participant, n.name AS account, a.asset,
    scaled(b.balance_units, a.amount_unit) AS balance, scaled(b.hold_units, a.amount_unit) AS hold, b.seq AS changed_seq
FROM (
    SELECT account_id, asset_id, sum(balance_units) AS balance_units,
        sum(CASE WHEN ledger = 'HOLD' THEN balance_units ELSE 0 END) AS hold_units, max(seq) AS seq
    FROM ledger_balances
    WHERE account_id IS NOT NULL
    GROUP BY 1, 2
) b
JOIN asset_units a ON a.asset_id = b.asset_id
LEFT JOIN account_names n ON n.account_id = b.account_id
WHERE NOT EXISTS (SELECT 1 FROM closures c WHERE c.account_id = b.account_id)

-- Where the money of each asset is. The balances of an asset sum to 0, and each equals what was booked.
CREATE OR REPLACE VIEW trial_balance AS
SELECT a.asset, b.ledger, b.accounts, scaled(b.balance_units, a.amount_unit) AS balance, scaled(b.booked_units, a.amount_unit) AS booked
FROM (
    SELECT asset_id, ledger, count(*) AS accounts, sum(balance_units) AS balance_units, sum(booked_units) AS booked_units
    FROM ledger_balances
    GROUP BY 1, 2
) b
JOIN asset_units a ON a.asset_id = b.asset_id

-- The positions that are open or unsettled now. A run after the last change has settled a position at the mark.
CREATE OR REPLACE VIEW current_positions AS
SELECT p.instrument_id, u.symbol, p.account_id, n.participant, n.name AS account,
    scaled(p.position_units, u.qty_unit) AS position, scaled(p.mark_units, u.price_unit) AS mark, u.asset,
    scaled(p.cost_units, u.amount_unit) AS cost,
    scaled(${try}(p.value_units - CAST(p.cost_units AS ${whole})), u.amount_unit) AS unrealised,
    scaled(CASE WHEN p.mark_seq > p.seq THEN 0 ELSE ${try}(p.value_units - CAST(p.settled_value_units AS ${whole})) END, u.amount_unit) AS unsettled,
    p.position_units, p.seq AS changed_seq
FROM (
    SELECT p.*, m.seq AS mark_seq, m.price_units AS mark_units,
        ${try}(${div}(CAST(p.position_units AS ${whole}), i.lot_size_units) * ${div}(m.price_units, i.tick_size_units) * ${div}(
            CAST(i.tick_size_units AS ${whole}) * i.lot_size_units * c.multiplier_digits
                * CAST('1' || repeat('0', a.decimals - i.price_decimals - i.qty_decimals - c.multiplier_decimals) AS ${whole}),
            CAST('1' || repeat('0', i.price_decimals + i.qty_decimals + c.multiplier_decimals - a.decimals) AS ${whole}))) AS value_units
    FROM position_changes p
    JOIN marks m ON m.instrument_id = p.instrument_id
    JOIN instrument_states i ON i.instrument_id = p.instrument_id
    JOIN clearing_terms c ON c.instrument_id = p.instrument_id
    JOIN assets a ON a.asset_id = c.quote_asset_id
    WHERE p.seq IN (SELECT max(seq) FROM position_changes GROUP BY instrument_id, account_id)
        AND m.seq IN (SELECT max(seq) FROM marks GROUP BY instrument_id) AND i.delisted_seq IS NULL
) p
JOIN contract_units u ON u.instrument_id = p.instrument_id
LEFT JOIN account_names n ON n.account_id = p.account_id
WHERE p.position_units <> '0' OR p.seq > p.mark_seq AND p.settled_value_units <> '0'

-- Every run with its mark. Its events are those of its log position from mark_seq on, and before next_mark_seq.
CREATE OR REPLACE VIEW run_report AS
SELECT m.seq AS mark_seq, m.next_mark_seq, r.engine_time, r.log_position, r.instrument_id, u.symbol, m.kind,
    scaled(r.price_units, u.price_unit) AS mark, r.positions, u.asset,
    scaled(r.losses_units, u.amount_unit) AS losses, scaled(r.collected_units, u.amount_unit) AS collected,
    scaled(r.from_pool_units, u.amount_unit) AS from_pool, scaled(r.from_common_pool_units, u.amount_unit) AS from_common_pool,
    scaled(r.gains_units, u.amount_unit) AS gains, scaled(r.paid_units, u.amount_unit) AS paid, scaled(r.pool_units, u.amount_unit) AS pool
FROM (
    SELECT seq, log_position, instrument_id, kind,
        coalesce(lead(seq) OVER (PARTITION BY instrument_id ORDER BY seq), 9223372036854775807) AS next_mark_seq
    FROM marks
) m
JOIN runs r ON r.instrument_id = m.instrument_id AND r.log_position = m.log_position AND r.seq BETWEEN m.seq AND m.next_mark_seq
JOIN contract_units u ON u.instrument_id = r.instrument_id

-- Every close-out: what the account paid and left unpaid in the run, and what the pools and the winners bore in that run.
CREATE OR REPLACE VIEW close_out_report AS
SELECT c.seq, c.engine_time, r.mark_seq, r.symbol, c.account_id, n.participant, n.name AS account, r.mark,
    scaled(c.position_units, u.qty_unit) AS position, u.asset,
    scaled(coalesce(t.amount_units, 0), u.amount_unit) AS paid,
    scaled(coalesce(l.due_units, '0'), u.amount_unit) - scaled(coalesce(l.paid_units, 0), u.amount_unit) AS unpaid,
    scaled(c.cash_units, u.amount_unit) AS cash, scaled(c.backing_units, u.amount_unit) AS backing,
    scaled(c.maintenance_units, u.amount_unit) AS maintenance,
    coalesce(scaled(c.charge_units, u.amount_unit), greatest(scaled(c.backing_units, u.amount_unit), 0)) AS to_pool,
    r.from_pool AS run_from_pool, r.from_common_pool AS run_from_common_pool, r.gains - r.paid AS run_haircuts,
    scaled(coalesce(c.previous_position_units, c.position_units), u.qty_unit) AS previous_position,
    scaled(coalesce(f.amount_units, 0), u.amount_unit) AS refund
FROM close_outs c
JOIN run_report r ON r.instrument_id = c.instrument_id AND r.log_position = c.log_position AND c.seq BETWEEN r.mark_seq AND r.next_mark_seq
JOIN contract_units u ON u.instrument_id = c.instrument_id
LEFT JOIN transfers t ON t.log_position = c.log_position AND t.from_account_id = c.account_id AND t.to_ledger = 'SETTLEMENT'
    AND t.seq BETWEEN r.mark_seq AND c.seq
LEFT JOIN transfers f ON f.log_position = c.log_position AND f.to_account_id = c.account_id AND f.instrument_id = c.instrument_id
    AND f.kind = 'REFUND' AND f.seq BETWEEN c.seq AND r.next_mark_seq
LEFT JOIN unpaid_losses l ON l.log_position = c.log_position AND l.account_id = c.account_id AND l.seq BETWEEN r.mark_seq AND c.seq
LEFT JOIN account_names n ON n.account_id = c.account_id

-- Who bore what the losers and the house did not pay: a pool, or a winner with a haircut.
CREATE OR REPLACE VIEW loss_shares AS
SELECT s.seq, s.engine_time, s.log_position, u.symbol, s.payer, s.account_id, n.participant, n.name AS account, u.asset,
    scaled(s.units, u.amount_unit) AS amount
FROM (
    SELECT seq, engine_time, log_position, instrument_id, from_ledger AS payer, from_account_id AS account_id, CAST(amount_units AS ${whole}) AS units
    FROM transfers
    WHERE kind = 'COVER'
    UNION ALL
    SELECT seq, engine_time, log_position, instrument_id, 'WINNER', account_id, ${try}(CAST(due_units AS ${whole}) - paid_units)
    FROM haircuts
) s
JOIN contract_units u ON u.instrument_id = s.instrument_id
LEFT JOIN account_names n ON n.account_id = s.account_id

-- Every position, or part of one, that was closed against the house.
CREATE OR REPLACE VIEW deleveraging_report AS
SELECT d.seq, d.engine_time, d.log_position, u.symbol, d.account_id, n.participant, n.name AS account,
    scaled(d.mark_price_units, u.price_unit) AS mark, scaled(d.price_units, u.price_unit) AS price,
    scaled(d.position_units, u.qty_unit) AS position, scaled(d.previous_position_units, u.qty_unit) AS previous_position,
    u.asset, scaled(d.spare_units, u.amount_unit) AS spare
FROM deleveragings d
JOIN contract_units u ON u.instrument_id = d.instrument_id
LEFT JOIN account_names n ON n.account_id = d.account_id

-- How the house closed its position in each run, and what that cost.
CREATE OR REPLACE VIEW liquidation_report AS
SELECT l.seq, l.engine_time, l.log_position, u.symbol, scaled(l.position_units, u.qty_unit) AS position,
    scaled(l.position_units, u.qty_unit) - scaled(l.deleveraged_units, u.qty_unit) AS traded,
    scaled(l.deleveraged_units, u.qty_unit) AS deleveraged, scaled(l.price_units, u.price_unit) AS deleveraging_price, u.asset,
    scaled(l.charges_units, u.amount_unit) AS charges, scaled(l.spent_units, u.amount_unit) AS spent,
    scaled(l.spent_today_units, u.amount_unit) AS spent_today
FROM liquidations l
JOIN contract_units u ON u.instrument_id = l.instrument_id

-- Every funding. What a lot owed has nine decimals more than its asset.
CREATE OR REPLACE VIEW funding_report AS
SELECT m.seq, m.engine_time, m.log_position, u.symbol, m.scheduled_time_ns, r.mark, scaled(m.rate_ppb, 0.000000001) AS rate, u.asset,
    scaled(${try}(CAST(m.funding_per_lot_units AS ${whole}) * 1000000000 + coalesce(m.funding_fraction, 0)), u.amount_unit * 0.000000001) AS per_lot,
    r.collected, r.paid
FROM marks m
JOIN run_report r ON r.mark_seq = m.seq
JOIN contract_units u ON u.instrument_id = m.instrument_id
WHERE m.kind = 'FUNDING'

-- Every position that ended at a final price, under all versions of the rules.
CREATE OR REPLACE VIEW expiry_report AS
SELECT p.seq, p.engine_time, p.log_position, u.symbol, p.account_id, n.participant, n.name AS account,
    scaled(p.price_units, u.price_unit) AS price, -scaled(p.change_units, u.qty_unit) AS position
FROM position_changes p
JOIN contract_units u ON u.instrument_id = p.instrument_id
LEFT JOIN account_names n ON n.account_id = p.account_id
WHERE p.kind = 'EXPIRY'

-- What accounts owe now. The fund is NULL for the common one, which inherits the claims of an expired derivative.
CREATE OR REPLACE VIEW current_debts AS
SELECT d.account_id, n.participant, n.name AS account, a.asset, scaled(d.debt_units, a.amount_unit) AS debt,
    CASE WHEN d.instrument_id NOT IN (SELECT instrument_id FROM marks WHERE kind = 'FINAL') THEN i.symbol END AS fund, d.seq AS changed_seq
FROM debts d
JOIN asset_units a ON a.asset_id = d.asset_id
LEFT JOIN account_names n ON n.account_id = d.account_id
LEFT JOIN instrument_states i ON i.instrument_id = d.instrument_id
WHERE d.debt_units > 0 AND d.seq IN (SELECT max(seq) FROM debts GROUP BY account_id, asset_id)

-- The margin terms that each listed derivative has now: the last that were set, or else those of its definition.
CREATE OR REPLACE VIEW current_margin_terms AS
SELECT instrument_id, house_range_ppm, max_price_age_ms, tiers, seq AS changed_seq
FROM margin_terms m
WHERE seq IN (SELECT max(seq) FROM margin_terms GROUP BY instrument_id)
    AND NOT EXISTS (SELECT 1 FROM delistings d WHERE d.instrument_id = m.instrument_id)
UNION ALL
SELECT instrument_id, house_range_ppm, NULL, tiers, seq
FROM clearing_terms c
WHERE clearing_kind <> 'SPOT' AND instrument_id NOT IN (SELECT instrument_id FROM margin_terms)
    AND NOT EXISTS (SELECT 1 FROM delistings d WHERE d.instrument_id = c.instrument_id)

-- The margin tiers that each derivative has now.
CREATE OR REPLACE VIEW margin_tiers AS
SELECT m.instrument_id, c.symbol, c.asset, scaled(t.from_value_units, c.amount_unit) AS from_value, t.initial_ppm, t.maintenance_ppm
FROM current_margin_terms m
JOIN contract_units c ON c.instrument_id = m.instrument_id
CROSS JOIN LATERAL ${tiers}

-- Prices and safeguards of each derivative now. Each array is the latest row, since it begins with seq. A later amendment has rounded its price.
-- An anchor has the basis that was in force when its index price came.
CREATE OR REPLACE VIEW current_derivatives AS
SELECT t.instrument_id, u.symbol, c.clearing_kind, u.asset, coalesce(m.expired, false) AS expired,
    NOT coalesce(m.expired, false) AND (i.latest IS NULL OR (SELECT max(rules_version) FROM controls) < 4) AS unprotected,
    scaled(m.latest[2], u.price_unit) AS mark,
    scaled(CASE WHEN a.seq > i.latest[1] THEN a.index_price_units ELSE i.latest[2] END, u.price_unit) AS index_price,
    scaled(CASE WHEN a.seq > (greatest(i.latest, m.given))[1] THEN a.anchor_price_units
        WHEN e.basis_ppm IS NOT NULL AND i.latest = greatest(i.latest, m.given) THEN least(
            i.latest[2] + ${div}(${div}(CAST(i.latest[2] AS ${whole}), s.tick_size_units) * e.basis_ppm, 1000000) * s.tick_size_units,
            ${div}(9223372036854775807, s.tick_size_units) * s.tick_size_units)
        ELSE (greatest(i.latest, m.given))[2] END, u.price_unit) AS anchor,
    (greatest(i.latest, m.given))[3] AS anchor_time_ns,
    t.house_range_ppm, t.max_price_age_ms, g.max_jump,
    CASE WHEN h.latest > greatest(i.latest, m.given) AND NOT m.expired
        THEN scaled(CASE WHEN a.seq > h.latest[1] THEN a.held_price_units ELSE h.latest[2] END, u.price_unit) END AS held_price,
    scaled(coalesce(b.latest[2], 0), u.amount_unit) AS budget,
    z.liquidation_fee_ppm, z.funding_period_ms, z.funding_interval_ms, z.basis_ppm,
    CASE WHEN NOT m.expired THEN f.next_funding_time_ns END AS next_funding_time_ns,
    CASE WHEN NOT m.expired THEN scaled(f.next_funding_rate_ppb, 0.000000001) END AS next_funding_rate
FROM current_margin_terms t
JOIN clearing_terms c ON c.instrument_id = t.instrument_id
JOIN contract_units u ON u.instrument_id = t.instrument_id
JOIN instrument_states s ON s.instrument_id = t.instrument_id
LEFT JOIN amendments a ON a.seq = s.amended_seq
LEFT JOIN (
    SELECT instrument_id, bool_or(kind = 'FINAL') AS expired, max(ARRAY[seq, price_units]) AS latest,
        max(ARRAY[seq, price_units, engine_time_ns]) FILTER (WHERE kind IN ('GIVEN', 'UPGRADE')) AS given
    FROM marks
    GROUP BY 1
) m ON m.instrument_id = t.instrument_id
LEFT JOIN (SELECT instrument_id, max(ARRAY[seq, price_units, engine_time_ns]) AS latest FROM index_prices GROUP BY 1) i ON i.instrument_id = t.instrument_id
LEFT JOIN (SELECT instrument_id, max(ARRAY[seq, price_units]) AS latest FROM held_prices GROUP BY 1) h ON h.instrument_id = t.instrument_id
LEFT JOIN (SELECT instrument_id, max(ARRAY[seq, amount_units]) AS latest FROM liquidation_budgets GROUP BY 1) b ON b.instrument_id = t.instrument_id
LEFT JOIN (
    SELECT instrument_id, max_jump FROM price_guards WHERE seq IN (SELECT max(seq) FROM price_guards GROUP BY instrument_id)
) g ON g.instrument_id = t.instrument_id
LEFT JOIN (
    SELECT * FROM settlement_terms WHERE seq IN (SELECT max(seq) FROM settlement_terms GROUP BY instrument_id)
) z ON z.instrument_id = t.instrument_id
LEFT JOIN (
    SELECT instrument_id, basis_ppm, seq, coalesce(lead(seq) OVER (PARTITION BY instrument_id ORDER BY seq), 9223372036854775807) AS next_seq
    FROM settlement_terms
) e ON e.instrument_id = t.instrument_id AND i.latest[1] BETWEEN e.seq AND e.next_seq
LEFT JOIN (
    SELECT * FROM funding_forecasts WHERE seq IN (SELECT max(seq) FROM funding_forecasts GROUP BY instrument_id)
) f ON f.instrument_id = t.instrument_id
