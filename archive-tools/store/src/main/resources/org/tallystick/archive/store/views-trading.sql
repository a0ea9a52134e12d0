-- The instruments that are listed now, with their latest terms.
CREATE OR REPLACE VIEW current_instruments AS
SELECT s.instrument_id, s.symbol, s.description, s.instrument_kind, c.clearing_kind,
    ${price s.tick_size_units} AS tick_size,
    ${qty s.lot_size_units} AS lot_size,
    ${qty s.min_qty_units} AS min_qty,
    ${qty s.max_qty_units} AS max_qty,
    coalesce(a.maker_fee_ppm, c.maker_fee_ppm) AS maker_fee_ppm, coalesce(a.taker_fee_ppm, c.taker_fee_ppm) AS taker_fee_ppm,
    coalesce(s.amended_seq, s.listed_seq) AS changed_seq
FROM instrument_states s
JOIN ${units} i ON i.instrument_id = s.instrument_id
LEFT JOIN clearing_terms c ON c.instrument_id = s.instrument_id
LEFT JOIN amendments a ON a.seq = s.amended_seq
WHERE s.delisted_seq IS NULL

-- The trades that were not busted.
CREATE OR REPLACE VIEW standing_trades AS
SELECT * FROM trades t
WHERE NOT EXISTS (SELECT 1 FROM trade_busts b WHERE b.trade_id = t.trade_id)

-- Every trade with names and decimals.
CREATE OR REPLACE VIEW trade_tape AS
SELECT t.seq, t.engine_time, t.engine_time_ns, t.log_position, t.trade_id, t.instrument_id, i.symbol,
    ${price t.price_units} AS price,
    ${qty t.qty_units} AS qty,
duckdb:       CAST(rounded(CAST(t.price_units AS HUGEINT) * t.qty_units, i.notional_divisor) AS DECIMAL(38, 0)) * i.notional_factor AS notional,
postgres:     t.price_units * i.price_unit * t.qty_units * i.qty_unit AS notional,
    t.aggressor,
    t.buy_order_id, t.buy_cl_ord_id, ba.name AS buy_account, bp.name AS buy_participant, t.buy_session_id,
    t.sell_order_id, t.sell_cl_ord_id, sa.name AS sell_account, sp.name AS sell_participant, t.sell_session_id,
    t.buy_cl_ord_text, t.sell_cl_ord_text, coalesce(t.self_trade, false) AS self_trade, b.seq IS NOT NULL AS busted,
    c.asset AS fee_asset, scaled(coalesce(t.buy_fee_units, 0), c.amount_unit) AS buy_fee, scaled(coalesce(t.sell_fee_units, 0), c.amount_unit) AS sell_fee
FROM trades t
LEFT JOIN contract_units c ON c.instrument_id = t.instrument_id
LEFT JOIN trade_busts b ON b.trade_id = t.trade_id
JOIN ${units} i ON i.instrument_id = t.instrument_id
LEFT JOIN account_names ba ON ba.account_id = t.buy_account_id
LEFT JOIN account_names sa ON sa.account_id = t.sell_account_id
LEFT JOIN participant_names bp ON bp.participant_id = t.buy_participant_id
LEFT JOIN participant_names sp ON sp.participant_id = t.sell_participant_id

-- Everything that happened to orders, in units: what order_life and order_status are made of.
CREATE OR REPLACE VIEW order_steps AS
SELECT order_id, seq, engine_time, engine_time_ns, log_position, 'ENTERED' AS what, CAST(NULL AS TEXT) AS reason, cl_ord_id,
    instrument_id, side, price_units AS limit_units, qty_units AS change_units, qty_units AS leaves_units,
    CAST(0 AS BIGINT) AS cum_units, CAST(NULL AS BIGINT) AS trade_id, CAST(NULL AS BIGINT) AS trade_price_units,
    cl_ord_text, standing
FROM orders
UNION ALL
SELECT order_id, seq, engine_time, engine_time_ns, log_position, coalesce(restate_reason, kind), reason, cl_ord_id,
    instrument_id, side, price_units, open_change_units, leaves_qty_units, cum_qty_units, NULL, NULL, cl_ord_text, standing
FROM order_events
UNION ALL
SELECT buy_order_id, seq, engine_time, engine_time_ns, log_position, 'TRADE', NULL, buy_cl_ord_id,
    instrument_id, 'BUY', buy_limit_units, -qty_units, buy_leaves_qty_units, buy_cum_qty_units, trade_id, price_units, buy_cl_ord_text, NULL
FROM trades
UNION ALL
SELECT sell_order_id, seq, engine_time, engine_time_ns, log_position, 'TRADE', NULL, sell_cl_ord_id,
    instrument_id, 'SELL', sell_limit_units, -qty_units, sell_leaves_qty_units, sell_cum_qty_units, trade_id, price_units, sell_cl_ord_text, NULL
FROM trades

-- The life of every order, step by step: ask for one order_id, in the order of seq.
CREATE OR REPLACE VIEW order_life AS
SELECT s.order_id, s.seq, s.engine_time, s.engine_time_ns, s.log_position, s.what, s.reason, s.cl_ord_id, i.symbol, s.side,
    ${price s.limit_units} AS limit_price,
    ${qty s.change_units} AS open_change,
    ${qty s.leaves_units} AS leaves_qty,
    ${qty s.cum_units} AS cum_qty,
    s.trade_id,
    ${price s.trade_price_units} AS trade_price,
    s.cl_ord_text, CASE WHEN s.leaves_units > 0 THEN coalesce(s.standing, 'ACTIVE') END AS standing,
    b.seq IS NOT NULL AS busted
FROM order_steps s
LEFT JOIN trade_busts b ON b.trade_id = s.trade_id
JOIN ${units} i ON i.instrument_id = s.instrument_id

-- The last state of every order, in units.
CREATE OR REPLACE VIEW order_last AS
duckdb:   SELECT order_id, max(seq) AS seq, arg_max(what, seq) AS what, arg_max(reason, seq) AS reason,
duckdb:       arg_max(cl_ord_id, seq) AS cl_ord_id, arg_max_null(limit_units, seq) AS limit_units,
duckdb:       arg_max(leaves_units, seq) AS leaves_units, arg_max(cum_units, seq) AS cum_units,
duckdb:       max(engine_time) AS engine_time, arg_max(cl_ord_text, seq) AS cl_ord_text, arg_max_null(standing, seq) AS standing
postgres: SELECT DISTINCT ON (order_id) order_id, seq, what, reason, cl_ord_id, limit_units, leaves_units, cum_units, engine_time, cl_ord_text, standing
FROM order_steps
duckdb:   GROUP BY order_id
postgres: ORDER BY order_id, seq DESC

-- Every order with its last state (FIX 39) and names.
CREATE OR REPLACE VIEW order_status AS
SELECT o.order_id, l.cl_ord_id, i.symbol, a.name AS account, p.name AS participant, o.session_id, o.side, o.ord_type,
    o.time_in_force,
    ${price l.limit_units} AS limit_price,
    ${qty o.qty_units} AS entered_qty,
    ${qty l.cum_units} AS cum_qty,
    ${qty l.leaves_units} AS leaves_qty,
    CASE
        WHEN l.leaves_units > 0 AND l.cum_units = 0 THEN 'NEW'
        WHEN l.leaves_units > 0 THEN 'PARTIALLY_FILLED'
        WHEN l.what = 'CANCELLED' THEN 'CANCELED'
        WHEN l.what = 'EXPIRED' THEN 'EXPIRED'
        ELSE 'FILLED'
    END AS status,
    l.reason, o.engine_time AS entered_at, l.engine_time AS changed_at,
    o.seq AS entered_seq, l.seq AS changed_seq,
    l.cl_ord_text, CASE WHEN l.leaves_units > 0 THEN coalesce(l.standing, 'ACTIVE') END AS standing
FROM orders o
JOIN order_last l ON l.order_id = o.order_id
JOIN ${units} i ON i.instrument_id = o.instrument_id
LEFT JOIN account_names a ON a.account_id = o.account_id
LEFT JOIN participant_names p ON p.participant_id = o.participant_id

-- Open, high, low, close and volume of every interval with trades; the interval in seconds.
duckdb:   CREATE OR REPLACE MACRO candles(seconds) AS TABLE
postgres: -- The tables of a body in this form are looked up now. Those of a body in quotes would depend on the search_path of each caller.
postgres: CREATE OR REPLACE FUNCTION candles(seconds BIGINT) RETURNS TABLE (start TIMESTAMPTZ, symbol TEXT, open NUMERIC, high NUMERIC, low NUMERIC, close NUMERIC, volume NUMERIC,
postgres:     notional NUMERIC, trades BIGINT, first_trade_id BIGINT, last_trade_id BIGINT)
postgres: LANGUAGE sql STABLE BEGIN ATOMIC
SELECT ${timestamp start_ns} AS start, symbol, open, high, low, close, volume, notional, trades, first_trade_id, last_trade_id
FROM (
    SELECT engine_time_ns - engine_time_ns % (CAST(seconds AS BIGINT) * 1000000000) AS start_ns, symbol,
        ${first price} AS open, max(price) AS high, min(price) AS low, ${last price} AS close,
duckdb:           sum(CAST(qty AS DECIMAL(38, ${volume_scale}))) AS volume, sum(CAST(notional AS ${turnover})) AS notional, count(*) AS trades,
postgres:         sum(qty) AS volume, sum(notional) AS notional, count(*) AS trades,
        min(trade_id) AS first_trade_id, max(trade_id) AS last_trade_id
    FROM trade_tape
    WHERE NOT busted
    GROUP BY 1, 2
) c
postgres: ; END

-- Candles of a minute.
CREATE OR REPLACE VIEW candles_1m AS
SELECT * FROM candles(60)

-- What every session did with every account and instrument in every interval; the interval in seconds.
duckdb:   CREATE OR REPLACE MACRO activity(seconds) AS TABLE
postgres: CREATE OR REPLACE FUNCTION activity(seconds BIGINT) RETURNS TABLE (start TIMESTAMPTZ, participant TEXT, account TEXT, session TEXT, symbol TEXT, orders BIGINT, entered_qty NUMERIC,
postgres:     trades BIGINT, traded_qty NUMERIC, aggressive_qty NUMERIC, replaces BIGINT, reduces BIGINT, cancels BIGINT, expiries BIGINT,
postgres:     rejects BIGINT)
postgres: LANGUAGE sql STABLE BEGIN ATOMIC
SELECT ${timestamp c.start_ns} AS start, p.name AS participant, a.name AS account, s.name AS session, i.symbol,
    c.orders, ${volume c.entered_units} AS entered_qty,
    c.trades, ${volume c.traded_units} AS traded_qty, ${volume c.aggressive_units} AS aggressive_qty,
    c.replaces, c.reduces, c.cancels, c.expiries, c.rejects
FROM (
    SELECT engine_time_ns - engine_time_ns % (CAST(seconds AS BIGINT) * 1000000000) AS start_ns,
        participant_id, account_id, session_id, instrument_id,
        count(*) FILTER (WHERE what = 'ORDER') AS orders,
        sum(CASE WHEN what = 'ORDER' THEN units ELSE 0 END) AS entered_units,
        count(*) FILTER (WHERE what = 'TRADE' OR what = 'TAKE') AS trades,
        sum(CASE WHEN what = 'TRADE' OR what = 'TAKE' THEN units ELSE 0 END) AS traded_units,
        sum(CASE WHEN what = 'TAKE' THEN units ELSE 0 END) AS aggressive_units,
        count(*) FILTER (WHERE what = 'REPLACED') AS replaces,
        count(*) FILTER (WHERE what = 'REDUCED') AS reduces,
        count(*) FILTER (WHERE what = 'CANCELLED') AS cancels,
        count(*) FILTER (WHERE what = 'EXPIRED') AS expiries,
        count(*) FILTER (WHERE what = 'REJECT') AS rejects
    FROM (
        SELECT engine_time_ns, participant_id, account_id, session_id, instrument_id, 'ORDER' AS what, qty_units AS units
        FROM orders
        UNION ALL
        SELECT engine_time_ns, participant_id, account_id, session_id, instrument_id, kind, 0
        FROM order_events
        UNION ALL
        SELECT engine_time_ns, buy_participant_id, buy_account_id, buy_session_id, instrument_id,
            CASE WHEN aggressor = 'BUY' THEN 'TAKE' ELSE 'TRADE' END, qty_units
        FROM standing_trades
        UNION ALL
        SELECT engine_time_ns, sell_participant_id, sell_account_id, sell_session_id, instrument_id,
            CASE WHEN aggressor = 'SELL' THEN 'TAKE' ELSE 'TRADE' END, qty_units
        FROM standing_trades
        UNION ALL
        SELECT engine_time_ns, participant_id, account_id, session_id, instrument_id, 'REJECT', 0
        FROM rejections
    ) steps
    GROUP BY 1, 2, 3, 4, 5
) c
LEFT JOIN participant_names p ON p.participant_id = c.participant_id
LEFT JOIN account_names a ON a.account_id = c.account_id
LEFT JOIN sessions s ON s.session_id = c.session_id
LEFT JOIN ${units} i ON i.instrument_id = c.instrument_id
postgres: ; END

-- Activity of a minute.
CREATE OR REPLACE VIEW participant_activity AS
SELECT * FROM activity(60)

-- Figures of every instrument and day (UTC).
CREATE OR REPLACE VIEW market_stats AS
SELECT ${timestamp c.start_ns} AS day, i.symbol, c.orders, c.replaces, c.cancels, c.expiries, coalesce(t.trades, 0) AS trades,
    ${price t.open_units} AS open, ${price t.high_units} AS high, ${price t.low_units} AS low, ${price t.close_units} AS close,
    ${volume coalesce(t.traded_units, 0)} AS volume
FROM (
    SELECT engine_time_ns - engine_time_ns % 86400000000000 AS start_ns, instrument_id,
        count(*) FILTER (WHERE what = 'ORDER') AS orders,
        count(*) FILTER (WHERE what = 'REPLACED') AS replaces,
        count(*) FILTER (WHERE what = 'CANCELLED') AS cancels,
        count(*) FILTER (WHERE what = 'EXPIRED') AS expiries
    FROM (
        SELECT engine_time_ns, instrument_id, 'ORDER' AS what FROM orders
        UNION ALL
        SELECT engine_time_ns, instrument_id, kind FROM order_events
        UNION ALL
        SELECT engine_time_ns, instrument_id, 'TRADE' FROM trades
    ) steps
    GROUP BY 1, 2
) c
LEFT JOIN (
    SELECT engine_time_ns - engine_time_ns % 86400000000000 AS start_ns, instrument_id, count(*) AS trades,
        ${first price_units} AS open_units, max(price_units) AS high_units, min(price_units) AS low_units,
        ${last price_units} AS close_units, sum(qty_units) AS traded_units
    FROM standing_trades
    GROUP BY 1, 2
) t ON t.start_ns = c.start_ns AND t.instrument_id = c.instrument_id
JOIN ${units} i ON i.instrument_id = c.instrument_id

-- The books at intervals with decimals, where they were exported.
CREATE OR REPLACE VIEW book_samples AS
SELECT b.sample_time, b.sample_time_ns, i.symbol, b.side, b.level,
    ${price b.price_units} AS price,
    ${qty b.qty_units} AS qty,
    b.orders
FROM book_levels b
JOIN ${units} i ON i.instrument_id = b.instrument_id

-- The limits that hold now, with names. They end with their session, account, participant or instrument.
CREATE OR REPLACE VIEW current_limits AS
SELECT l.participant_id, p.name AS participant, l.account_id, a.name AS account, l.session_id, s.name AS session,
    l.instrument_id, i.symbol, l.limit_kind, l.limit_value, l.permission, l.engine_time AS changed_at, l.seq AS changed_seq
FROM limits l
LEFT JOIN participant_names p ON p.participant_id = l.participant_id
LEFT JOIN accounts a ON a.account_id = l.account_id
LEFT JOIN sessions s ON s.session_id = l.session_id
LEFT JOIN instrument_states i ON i.instrument_id = l.instrument_id
WHERE l.seq IN (SELECT max(seq) FROM limits GROUP BY participant_id, account_id, session_id, instrument_id, limit_kind)
    AND (l.limit_value IS NOT NULL OR l.permission IS NOT NULL) AND i.delisted_seq IS NULL
    AND NOT EXISTS (SELECT 1 FROM session_events e WHERE e.kind = 'REMOVED' AND e.session_id = l.session_id)
    AND p.closed_seq IS NULL AND NOT EXISTS (SELECT 1 FROM closures c WHERE c.account_id = l.account_id)

-- Who is blocked or killed now.
CREATE OR REPLACE VIEW blocked_traders AS
SELECT l.participant_id, p.name AS participant, l.account_id, a.name AS account, l.session_id, s.name AS session,
    l.status, l.engine_time AS changed_at, l.seq AS changed_seq
FROM trader_statuses l
LEFT JOIN participant_names p ON p.participant_id = l.participant_id
LEFT JOIN accounts a ON a.account_id = l.account_id
LEFT JOIN sessions s ON s.session_id = l.session_id
WHERE l.seq IN (SELECT max(seq) FROM trader_statuses GROUP BY participant_id, account_id, session_id) AND l.status <> 'ACTIVE'
    AND NOT EXISTS (SELECT 1 FROM session_events e WHERE e.kind = 'REMOVED' AND e.session_id = l.session_id)
    AND p.closed_seq IS NULL AND NOT EXISTS (SELECT 1 FROM closures c WHERE c.account_id = l.account_id)

-- Collar and bands of the instruments that have any now.
CREATE OR REPLACE VIEW current_protections AS
SELECT l.instrument_id, i.symbol, l.collar, l.dynamic_band, l.static_band, l.min_ticks, l.auction_seconds, l.random_end_seconds,
    l.engine_time AS changed_at, l.seq AS changed_seq
FROM protections l
JOIN instrument_states i ON i.instrument_id = l.instrument_id
WHERE l.seq IN (SELECT max(seq) FROM protections WHERE kind = 'PROTECTION_SET' GROUP BY instrument_id)
    AND coalesce(l.collar, l.dynamic_band, l.static_band) IS NOT NULL AND i.delisted_seq IS NULL

-- The steps of every calendar that were not replaced later, past ones included.
CREATE OR REPLACE VIEW calendar_steps AS
SELECT c.calendar, ${timestamp c.step_time_ns} AS step_time, c.step_time_ns, c.phase, c.random_end_seconds, c.seq AS set_seq
FROM (
duckdb:       SELECT seq, calendar,
duckdb:           unnest(from_json(steps, '[{"step_time_ns": "BIGINT", "random_end_seconds": "INTEGER", "phase": "TEXT"}]'), recursive := true)
duckdb:       FROM schedules
duckdb:       WHERE steps IS NOT NULL
postgres:     SELECT seq, calendar, step.*
postgres:     FROM schedules, json_to_recordset(CAST(steps AS JSON)) AS step (step_time_ns BIGINT, random_end_seconds INTEGER, phase TEXT)
) c
WHERE NOT EXISTS (
    SELECT 1 FROM schedules later
    WHERE later.kind = 'CALENDAR_SET' AND later.calendar = c.calendar AND later.seq > c.seq AND coalesce(later.from_time_ns, 0) <= c.step_time_ns)
