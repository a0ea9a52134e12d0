-- What one unit of an instrument's prices and quantities is worth.
CREATE OR REPLACE VIEW instrument_units AS
SELECT instrument_id, symbol, price_decimals, qty_decimals,
    CASE WHEN price_decimals <= ${price_scale} THEN CAST('1e-' || price_decimals AS DECIMAL(19, 18))
        ELSE error('the views were made for prices of fewer decimals: connect again, or open the store with tally log export') END AS price_unit,
    CASE WHEN qty_decimals <= ${qty_scale} THEN CAST('1e-' || qty_decimals AS DECIMAL(19, 18))
        ELSE error('the views were made for quantities of fewer decimals: connect again, or open the store with tally log export') END AS qty_unit
FROM instrument_states

-- A whole number divided by a power of ten, and rounded.
CREATE OR REPLACE MACRO rounded(number, divisor) AS
CASE WHEN divisor = 1 THEN number ELSE (number + sign(number) * (divisor // 2)) // divisor END

-- What the views multiply units with: the worth of one, as a decimal of the column's type, so that nothing is divided for a row.
CREATE OR REPLACE VIEW instrument_factors AS
SELECT instrument_id, symbol,
    CAST('1e-' || price_decimals AS DECIMAL(38, ${price_scale})) AS price_factor,
    CAST('1e-' || qty_decimals AS DECIMAL(38, ${qty_scale})) AS qty_factor,
    CAST('1e-' || least(price_decimals + qty_decimals, ${notional_scale}) AS DECIMAL(38, ${notional_scale})) AS notional_factor,
    CAST('1e' || greatest(price_decimals + qty_decimals - ${notional_scale}, 0) AS HUGEINT) AS notional_divisor,
    CAST('1e-' || least(qty_decimals, ${volume_scale}) AS DECIMAL(38, ${volume_scale})) AS volume_factor,
    CAST('1e' || greatest(qty_decimals - ${volume_scale}, 0) AS HUGEINT) AS volume_divisor
FROM (
    SELECT instrument_id, symbol,
        CASE WHEN price_decimals <= ${price_scale} THEN price_decimals
            ELSE error('the views were made for prices of fewer decimals: connect again, or open the store with tally log export') END AS price_decimals,
        CASE WHEN qty_decimals <= ${qty_scale} THEN qty_decimals
            ELSE error('the views were made for quantities of fewer decimals: connect again, or open the store with tally log export') END AS qty_decimals
    FROM instrument_states
) i

-- What one unit of an asset is worth.
CREATE OR REPLACE VIEW asset_units AS
SELECT asset_id, symbol AS asset, decimals,
    CASE WHEN decimals <= ${amount_scale} THEN CAST('1e-' || decimals AS DECIMAL(38, ${amount_scale}))
        ELSE error('the views were made for assets of fewer decimals: connect again, or open the store with tally log export') END AS amount_unit
FROM assets

-- The units of a cleared instrument and of its quote asset.
CREATE OR REPLACE VIEW contract_units AS
SELECT c.instrument_id, f.symbol, a.asset_id, a.asset, a.decimals, a.amount_unit, i.qty_decimals,
    f.price_factor AS price_unit, f.qty_factor AS qty_unit
FROM clearing_terms c
JOIN instruments i ON i.instrument_id = c.instrument_id
JOIN instrument_factors f ON f.instrument_id = c.instrument_id
JOIN asset_units a ON a.asset_id = c.quote_asset_id

-- A number of units as a decimal; NULL where it has more than 38 digits.
CREATE OR REPLACE MACRO scaled(units, unit) AS
TRY(CAST(units AS DECIMAL(38, 0)) * unit)

-- The digits of a wide number with a decimal point, as text.
CREATE OR REPLACE MACRO with_point(digits, decimals) AS
CASE WHEN decimals = 0 THEN digits ELSE
    CASE WHEN starts_with(digits, '-') THEN '-' ELSE '' END
    || coalesce(nullif(left(ltrim(digits, '-'), -decimals), ''), '0')
    || '.' || right(repeat('0', decimals) || ltrim(digits, '-'), decimals) END
