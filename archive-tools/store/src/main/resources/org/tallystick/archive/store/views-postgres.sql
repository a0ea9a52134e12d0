-- What one unit of an instrument's prices and quantities is worth.
CREATE OR REPLACE VIEW instrument_units AS
SELECT instrument_id, symbol, price_decimals, qty_decimals,
    CAST('1e-' || price_decimals AS NUMERIC) AS price_unit,
    CAST('1e-' || qty_decimals AS NUMERIC) AS qty_unit
FROM instrument_states

-- What one unit of an asset is worth.
CREATE OR REPLACE VIEW asset_units AS
SELECT asset_id, symbol AS asset, decimals, CAST('1e-' || decimals AS NUMERIC) AS amount_unit
FROM assets

-- The units of a cleared instrument and of its quote asset.
CREATE OR REPLACE VIEW contract_units AS
SELECT c.instrument_id, i.symbol, a.asset_id, a.asset, a.decimals, a.amount_unit, i.qty_decimals, i.price_unit, i.qty_unit
FROM clearing_terms c
JOIN instrument_units i ON i.instrument_id = c.instrument_id
JOIN asset_units a ON a.asset_id = c.quote_asset_id

-- A number of units as a decimal.
CREATE OR REPLACE FUNCTION scaled(units NUMERIC, unit NUMERIC) RETURNS NUMERIC
LANGUAGE sql IMMUTABLE RETURN units * unit
