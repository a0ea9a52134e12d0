<?xml version="1.0" encoding="UTF-8"?>
<!-- Types that order entry, events and snapshots share. Enumerations carry the values of FIX 5.0 SP2 where FIX has them. -->
<types package="org.tallystick.codecs.types">
    <composite name="groupSizeEncoding" description="Dimensions of a repeating group">
        <type name="blockLength" primitiveType="uint16"/>
        <type name="numInGroup" primitiveType="uint16"/>
    </composite>

    <type name="Symbol" primitiveType="char" length="24" characterEncoding="US-ASCII" description="Symbol (FIX 55), printable ASCII, padded with zero bytes"/>
    <type name="Name" primitiveType="char" length="24" characterEncoding="US-ASCII" description="Name of a participant, an account or a session: printable ASCII, padded with zero bytes"/>
    <type name="Description" primitiveType="char" length="40" characterEncoding="US-ASCII" description="Free text, printable ASCII, padded with zero bytes"/>

    <type name="Id" primitiveType="int32" description="Number of a participant, account, session or instrument, from 1"/>
    <type name="OptionalId" primitiveType="int32" presence="optional" description="As Id; absent if it does not apply"/>
    <type name="OrderId" primitiveType="int64" description="Order id of the exchange (FIX 37): shard in the high bits, then a counter"/>
    <type name="OptionalOrderId" primitiveType="int64" presence="optional" description="As OrderId; absent if it does not apply"/>
    <type name="ClOrdId" primitiveType="int64" description="Client order id (FIX 11), 1 to 2^63 - 1, unique among the live orders of its account"/>
    <type name="OptionalClOrdId" primitiveType="int64" presence="optional" description="As ClOrdId; absent if it does not apply"/>
    <type name="Price" primitiveType="int64" description="Price in the smallest unit of the instrument's decimals"/>
    <type name="OptionalPrice" primitiveType="int64" presence="optional" description="As Price; absent if it does not apply"/>
    <type name="Quantity" primitiveType="int64" description="Quantity in the smallest unit of the instrument's decimals"/>
    <type name="OptionalQuantity" primitiveType="int64" presence="optional" description="As Quantity; absent if it does not apply"/>
    <type name="Sequence" primitiveType="int64" description="Sequence number, from 1, without gaps"/>
    <type name="OptionalSequence" primitiveType="int64" presence="optional" description="As Sequence; absent if it does not apply"/>
    <type name="TimeNs" primitiveType="int64" description="Nanoseconds since the Unix epoch"/>
    <type name="OptionalTimeNs" primitiveType="int64" presence="optional" description="As TimeNs; absent if it does not apply"/>
    <type name="LogPosition" primitiveType="int64" description="Position in the Raft log after the command"/>
    <type name="Hash64" primitiveType="int64" description="64 bits of XXH64"/>
    <type name="Member" primitiveType="int32" description="Member id of a node in its cluster, 0 to 31"/>
    <type name="ShardNumber" primitiveType="int32" description="Number of a shard, 0 to 4,095"/>
    <type name="Count" primitiveType="int64" description="A number of things, 0 or more"/>
    <type name="Bound" primitiveType="int64" description="A capacity limit, 1 or more"/>

    <enum name="Side" encodingType="char" description="Side of an order (FIX 54)">
        <validValue name="BUY">1</validValue>
        <validValue name="SELL">2</validValue>
    </enum>
    <enum name="AggressorSide" encodingType="char" description="Side that took liquidity (FIX 2446), NONE in an auction">
        <validValue name="BUY">1</validValue>
        <validValue name="SELL">2</validValue>
        <validValue name="NONE">0</validValue>
    </enum>
    <enum name="OrdType" encodingType="char" description="Order type (FIX 40)">
        <validValue name="MARKET">1</validValue>
        <validValue name="LIMIT">2</validValue>
        <validValue name="STOP">3</validValue>
        <validValue name="STOP_LIMIT">4</validValue>
        <validValue name="MARKET_TO_LIMIT" sinceVersion="1">K</validValue>
        <validValue name="PEGGED" sinceVersion="1">P</validValue>
        <validValue name="TRAILING_STOP" description="FIX has no value for it" sinceVersion="1">T</validValue>
        <validValue name="DARK_ABOVE" description="Limit-if-touched: triggered when the last trade price is at or above stopPx" sinceVersion="1">u</validValue>
        <validValue name="DARK_BELOW" description="Limit-if-touched: triggered when the last trade price is at or below stopPx" sinceVersion="1">d</validValue>
        <validValue name="DARK" description="Accepted as DARK_BELOW if stopPx is below the last trade price, else as DARK_ABOVE" sinceVersion="1">t</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="char" description="Time in force (FIX 59)">
        <validValue name="DAY">0</validValue>
        <validValue name="GTC">1</validValue>
        <validValue name="IOC">3</validValue>
        <validValue name="FOK">4</validValue>
        <validValue name="GTD">6</validValue>
        <validValue name="AT_THE_OPENING" sinceVersion="1">2</validValue>
        <validValue name="AT_THE_CLOSE" sinceVersion="1">7</validValue>
    </enum>
    <enum name="ExecType" encodingType="char" description="The type of an execution report (FIX 150)">
        <validValue name="NEW">0</validValue>
        <validValue name="CANCELED">4</validValue>
        <validValue name="REPLACED">5</validValue>
        <validValue name="REJECTED">8</validValue>
        <validValue name="EXPIRED">C</validValue>
        <validValue name="RESTATED" description="Open quantity reduced on request; or the exchange changed the order, see restateReason">D</validValue>
        <validValue name="TRADE">F</validValue>
        <validValue name="ORDER_STATUS">I</validValue>
        <validValue name="TRIGGERED" description="A stop was triggered" sinceVersion="1">L</validValue>
    </enum>
    <enum name="OrdStatus" encodingType="char" description="State of an order (FIX 39)">
        <validValue name="NEW">0</validValue>
        <validValue name="PARTIALLY_FILLED">1</validValue>
        <validValue name="FILLED">2</validValue>
        <validValue name="CANCELED">4</validValue>
        <validValue name="REJECTED">8</validValue>
        <validValue name="EXPIRED">C</validValue>
    </enum>
    <enum name="QuantityMeaning" encodingType="uint8" description="What the quantity of a replace states">
        <validValue name="TOTAL" description="The new total quantity, filled part included (FIX 38)">1</validValue>
        <validValue name="OPEN" description="The new open quantity">2</validValue>
    </enum>
    <enum name="ChangeKind" encodingType="uint8" description="The request that a change reject answers (FIX 434, extended)">
        <validValue name="CANCEL">1</validValue>
        <validValue name="REPLACE">2</validValue>
        <validValue name="REDUCE">3</validValue>
        <validValue name="STATUS">4</validValue>
    </enum>
    <set name="OrderFlags" encodingType="uint8" description="Execution instructions (FIX 18) and markings">
        <choice name="postOnly" description="Participate, do not initiate (FIX 18=6)">0</choice>
        <choice name="reduceOnly" description="May only reduce a position">1</choice>
        <choice name="shortSale" description="Sell short (FIX 54=5)">2</choice>
        <choice name="quote" description="A side of a mass quote; only the exchange sets it" sinceVersion="2">3</choice>
        <choice name="onMark" description="The mark price triggers this stop, instead of the last trade price" sinceVersion="3">4</choice>
        <choice name="mmp" description="Market maker protection counts its fills, and cancels it. A quote needs no such mark" sinceVersion="4">5</choice>
        <choice name="keepOnDisconnect" description="Cancel-on-disconnect leaves it in place" sinceVersion="4">6</choice>
    </set>
    <enum name="TradingPhase" encodingType="uint8" description="Trading phase of an instrument (compare FIX 625)">
        <validValue name="PRE_OPEN">1</validValue>
        <validValue name="OPENING_AUCTION">2</validValue>
        <validValue name="CONTINUOUS">3</validValue>
        <validValue name="CLOSING_AUCTION">4</validValue>
        <validValue name="HALTED">5</validValue>
        <validValue name="CLOSED">6</validValue>
        <validValue name="VOLATILITY_AUCTION" description="The auction that a price band starts" sinceVersion="2">7</validValue>
        <validValue name="REOPENING_AUCTION" description="The auction that ends a halt" sinceVersion="2">8</validValue>
    </enum>
    <enum name="InstrumentKind" encodingType="uint8" description="Kind of an instrument">
        <validValue name="SPOT">1</validValue>
        <validValue name="SPREAD" description="Prices may be zero or negative, as for calendar spreads" sinceVersion="1">2</validValue>
    </enum>
    <enum name="ClockMode" encodingType="uint8" description="Where engine time comes from">
        <validValue name="LOG" description="The timestamps of the Raft log">1</validValue>
        <validValue name="FLOW" description="The time that each command carries">2</validValue>
    </enum>
    <set name="Roles" encodingType="uint16" description="What a participant may do">
        <choice name="trader">0</choice>
        <choice name="gateway">1</choice>
        <choice name="consumer">2</choice>
        <choice name="auditor">3</choice>
        <choice name="operator">4</choice>
      <choice name="allTraders" description="With gateway: represents every participant whose only role is trader" sinceVersion="3">5</choice>
      <choice name="signup" description="May define such participants, and their accounts" sinceVersion="3">6</choice>
    </set>
    <set name="KeyRoles" encodingType="uint16" description="What a key may do, within its participant's rights">
        <choice name="view">0</choice>
        <choice name="trade">1</choice>
        <choice name="risk">2</choice>
        <choice name="market">3</choice>
        <choice name="money">4</choice>
        <choice name="admin">5</choice>
        <choice name="read" description="The participant's own orders, fills, positions and balances" sinceVersion="2">6</choice>
    </set>
    <type name="PublicKey" primitiveType="char" length="64" characterEncoding="US-ASCII" description="Ed25519 public key (RFC 8032) in lower-case hexadecimal"/>
    <type name="TokenHash" primitiveType="char" length="64" characterEncoding="US-ASCII" description="SHA-256 of an API token in lower-case hexadecimal. The first twelve digits are its id"/>
    <enum name="CancelOnDisconnect" encodingType="uint8" description="When a session's orders are cancelled automatically (compare FIX 35002 of several venues)">
        <validValue name="NEVER">0</validValue>
        <validValue name="DISCONNECT">1</validValue>
        <validValue name="TERMINATE">2</validValue>
        <validValue name="BOTH">3</validValue>
        <validValue name="PARTICIPANT" description="As BOTH, but for the orders of all sessions of the participant" sinceVersion="1">4</validValue>
    </enum>
    <enum name="TerminationReason" encodingType="uint8" description="Why a session ended its attachment">
        <validValue name="FINISHED" description="The client sent Terminate. The session keeps its sequence numbers">1</validValue>
        <validValue name="SUPERSEDED" description="Another connection took over the session. Do not reattach automatically">2</validValue>
        <validValue name="NOT_ATTACHED" description="The session was not attached to this connection">3</validValue>
        <validValue name="CONNECTION_CLOSED" description="The connection was closed, timed out, or was cut by a key change">4</validValue>
        <validValue name="PROTOCOL_ERROR" description="The client violated the protocol">5</validValue>
      <validValue name="ACCESS_ENDED" description="Its participant was closed, or the connection may no longer act for it. Do not reattach automatically" sinceVersion="3">6</validValue>
    </enum>
    <enum name="CauseKind" encodingType="uint8" description="What a transaction was caused by">
        <validValue name="COMMAND" description="A message of a session; frames state CONNECTION for it, with the session">1</validValue>
        <validValue name="TIMER">2</validValue>
        <validValue name="CONNECTION" description="A connection opened, closed or sent a message">3</validValue>
        <validValue name="LEADERSHIP" description="A new leadership term began: after a failover, or a restart of all nodes">4</validValue>
    </enum>
    <enum name="Topic" encodingType="uint8" description="What an event is about">
        <validValue name="ORDERS">1</validValue>
        <validValue name="TRADES">2</validValue>
        <validValue name="BOOKS">3</validValue>
        <validValue name="ACCOUNTS">4</validValue>
        <validValue name="SESSIONS">5</validValue>
        <validValue name="INSTRUMENTS">6</validValue>
        <validValue name="CONTROLS">7</validValue>
        <validValue name="BLOCKS">8</validValue>
        <validValue name="MONEY" sinceVersion="2">9</validValue>
    </enum>
    <enum name="CancelReason" encodingType="uint8" description="Why an order ended without being filled">
        <validValue name="REQUESTED" description="Its owner cancelled it">1</validValue>
        <validValue name="MASS_CANCEL" description="A mass cancel included it">2</validValue>
        <validValue name="IOC_REMAINDER" description="The unfilled remainder of an immediate-or-cancel order">3</validValue>
        <validValue name="FOK_NOT_FILLABLE" description="A fill-or-kill order could not be filled in full">4</validValue>
        <validValue name="MARKET_REMAINDER" description="The remainder of a market order, with no more liquidity within its protection price">5</validValue>
        <validValue name="FILL_LIMIT" description="The order needed more fills than one command may make">6</validValue>
        <validValue name="REDUCED_TO_ZERO" description="A reduce removed the whole open quantity">7</validValue>
        <validValue name="REPLACED_BELOW_FILLED" description="A replace set the total quantity at or below the filled quantity">8</validValue>
        <validValue name="DISCONNECT" description="Cancel-on-disconnect, or the dead man's switch">9</validValue>
        <validValue name="SELF_TRADE" description="It would have traded with another order of the same owner" sinceVersion="1">10</validValue>
        <validValue name="OCO" description="A linked order traded, was triggered or ended" sinceVersion="1">11</validValue>
        <validValue name="MIN_QTY_NOT_FILLABLE" description="Less than its minimum quantity could trade" sinceVersion="1">12</validValue>
        <validValue name="AUCTION_REMAINDER" description="The unfilled remainder of an auction-only order" sinceVersion="1">13</validValue>
        <validValue name="PRICE_BAND" description="It would have traded outside the price band" sinceVersion="2">14</validValue>
        <validValue name="KILLED" description="Its participant, account or session was killed" sinceVersion="2">15</validValue>
        <validValue name="QUOTE_REPLACED" description="A newer quote from its account replaced or withdrew it" sinceVersion="2">16</validValue>
        <validValue name="INSUFFICIENT_FUNDS" description="Its account lacked the funds when it was triggered, or in a margin call" sinceVersion="2">17</validValue>
        <validValue name="CLOSE_OUT" description="Its account's position was liquidated" sinceVersion="2">18</validValue>
        <validValue name="NOT_REDUCING" description="A reduce-only order had no opposite position left" sinceVersion="2">19</validValue>
        <validValue name="POSITION_BOUND" description="The capacity limit on positions or balances was reached when it was triggered" sinceVersion="2">20</validValue>
        <validValue name="FINAL_PRICE" description="Its instrument expired" sinceVersion="2">21</validValue>
        <validValue name="DELEVERAGED" description="Its account's position was deleveraged" sinceVersion="3">22</validValue>
        <validValue name="STALE_PRICE" description="It would have added to a position while the index or mark price was stale" sinceVersion="3">23</validValue>
        <validValue name="POSITION_LIMIT" description="It would have exceeded a position limit" sinceVersion="3">24</validValue>
      <validValue name="AMENDED" description="It does not fit its instrument's new tick size, lot size or maximum quantity" sinceVersion="3">25</validValue>
      <validValue name="DELISTED" description="Its instrument was delisted" sinceVersion="3">26</validValue>
        <validValue name="TAKEOVER" description="It came from a backup, and the operator opened the market without it" sinceVersion="4">27</validValue>
        <validValue name="MMP_TRIGGERED" description="Its account reached a limit of its market maker protection" sinceVersion="4">28</validValue>
    </enum>
    <enum name="RejectReason" encodingType="uint8" description="Why something was rejected; one list for all messages">
        <validValue name="NONE" description="Not rejected">0</validValue>

        <validValue name="TOO_SHORT" description="The message is shorter than its header and fields require">1</validValue>
        <validValue name="UNKNOWN_SCHEMA" description="The schema id is not 710, order entry">2</validValue>
        <validValue name="UNKNOWN_TEMPLATE" description="The message type is unknown, or is not one that clients send">3</validValue>
        <validValue name="UNSUPPORTED_VERSION" description="This release cannot read the message's schema version">4</validValue>
        <validValue name="BAD_BLOCK_LENGTH" description="The SBE block length does not match the stated schema version">5</validValue>
        <validValue name="BAD_GROUP" description="A repeating group or bundle is malformed, or has too few or too many entries">6</validValue>
        <validValue name="TRAILING_BYTES" description="The message has bytes after its last field">7</validValue>
        <validValue name="MISSING_FIELD" description="A required field is missing">8</validValue>
        <validValue name="BAD_ENUM" description="An enumeration field has an unknown value">9</validValue>
        <validValue name="BAD_TEXT" description="A text field is empty, or has a character that is not allowed">10</validValue>
        <validValue name="BAD_VALUE" description="A value is out of range, or conflicts with another field">11</validValue>

        <validValue name="NO_GENESIS" description="The exchange is not initialized: its log has no genesis yet">20</validValue>
        <validValue name="GENESIS_EXISTS" description="The exchange is already initialized: its log has a genesis">21</validValue>
        <validValue name="UNSUPPORTED_RULES" description="The message needs a rules version that is not in force, or that this release does not know">22</validValue>
        <validValue name="UNKNOWN_CONNECTION" description="The connection exceeded the connection limit, or its participant's quota. Close others and reconnect">23</validValue>
        <validValue name="UNKNOWN_SESSION" description="No session has this id; it may have been removed">24</validValue>
        <validValue name="NOT_ATTACHED" description="The session is not attached to this connection">25</validValue>
        <validValue name="SUPERSEDED" description="Another connection took over the session. Do not reattach automatically">26</validValue>
        <validValue name="BAD_TOKEN" description="The attachment token is wrong, or belongs to an earlier attachment">27</validValue>
        <validValue name="NOT_AUTHORIZED" description="The participant lacks the required role, or the connection may not act for it">28</validValue>
        <validValue name="HISTORY_LOST" description="The requested reports are older than the session keeps">29</validValue>
        <validValue name="STALE_ATTACH_ID" description="The attach id is too low, or was already used. Choose a higher one">30</validValue>
        <validValue name="BAD_SEQUENCE" description="The sequence number is out of range, or names a report that was never sent">31</validValue>

        <validValue name="STALE_BLOCK" description="A node sent the hash of an event block that is too old to compare">32</validValue>
        <validValue name="UNKNOWN_BLOCK" description="A node sent the hash of an event block that has not ended">33</validValue>
        <validValue name="CONFLICTING_HASH" description="The node has already sent a different hash for this event block">34</validValue>

        <validValue name="UNKNOWN_PARTICIPANT" description="No such participant is defined">40</validValue>
        <validValue name="UNKNOWN_ACCOUNT" description="No such account is defined">41</validValue>
        <validValue name="UNKNOWN_INSTRUMENT" description="No such instrument is listed">42</validValue>
        <validValue name="UNKNOWN_ORDER" description="No live order has this id; it may already be filled, cancelled or expired">43</validValue>
        <validValue name="NOT_OWNER" description="The account, order or session belongs to another participant">44</validValue>
        <validValue name="DUPLICATE_ID" description="The id or name is already taken, or a mass quote lists an instrument twice">45</validValue>
        <validValue name="DUPLICATE_CL_ORD_ID" description="A live order of the account already has this client order id or text id">46</validValue>
        <validValue name="BOUND_REACHED" description="A capacity limit of the exchange, or the participant's quota of it, has been reached">47</validValue>
        <validValue name="WORK_PENDING" description="An earlier mass cancel, kill or expiry is still running. Retry shortly">48</validValue>
        <validValue name="RESERVED_NAME" description="Names that begin with tallystick-node- are reserved for the exchange's nodes">49</validValue>

        <validValue name="PRICE_MISSING" description="The order needs a limit price">60</validValue>
        <validValue name="PRICE_NOT_ALLOWED" description="This order type takes no limit price">61</validValue>
        <validValue name="PRICE_NOT_POSITIVE" description="The price must be above 0, except for a spread">62</validValue>
        <validValue name="PRICE_OFF_TICK" description="The price is not a multiple of the tick size">63</validValue>
        <validValue name="QUANTITY_NOT_POSITIVE" description="The quantity must be above 0">64</validValue>
        <validValue name="QUANTITY_OFF_LOT" description="The quantity is not a multiple of the lot size">65</validValue>
        <validValue name="QUANTITY_BELOW_MINIMUM" description="The quantity is below the instrument's minimum">66</validValue>
        <validValue name="QUANTITY_ABOVE_MAXIMUM" description="The quantity is above the instrument's maximum">67</validValue>
        <validValue name="QUANTITY_OVERFLOW" description="Filled and open quantity together exceed 63 bits">68</validValue>
        <validValue name="STALE_FILLED_QUANTITY" description="The filled quantity is not what the replace assumed. Check the order and retry">69</validValue>
        <validValue name="UNSUPPORTED" description="The order type, time in force, flag or command is not supported for this instrument or rules version">70</validValue>
        <validValue name="NOT_ALLOWED_IN_PHASE" description="The instrument's current trading phase does not allow this request">71</validValue>
        <validValue name="BOOK_CROSSED" description="Continuous trading cannot begin on a crossed or locked book. Uncross it first">72</validValue>
        <validValue name="INSTRUMENT_MISMATCH" description="The request names a different instrument from the order's">73</validValue>
        <validValue name="WOULD_TRADE" description="A post-only order would trade immediately" sinceVersion="1">74</validValue>
        <validValue name="CANNOT_REST" description="A post-only, pegged or linked order must be able to rest, so it cannot be a market, IOC or FOK order" sinceVersion="1">75</validValue>
        <validValue name="ICEBERG_CANNOT_REST" description="An iceberg must be able to rest, so it cannot be a market, stop, IOC or FOK order" sinceVersion="1">76</validValue>
        <validValue name="DISPLAY_ABOVE_QUANTITY" description="The display quantity exceeds the order quantity" sinceVersion="1">77</validValue>
        <validValue name="STOP_PRICE_MISSING" description="A stop, stop-limit or limit-if-touched order needs a stop price" sinceVersion="1">78</validValue>
        <validValue name="EXPIRY_MISSING" description="A good-till-date order needs an expiry time" sinceVersion="1">79</validValue>
        <validValue name="EXPIRY_IN_PAST" description="The expiry time has already passed on the exchange's clock" sinceVersion="1">80</validValue>
        <validValue name="PEG_TYPE_MISSING" description="A pegged order needs a peg type: bid, ask or mid" sinceVersion="1">81</validValue>
        <validValue name="BAD_TRAIL_OFFSET" description="A trailing stop needs a unit and an offset of 1 or more, below 10,000 basis points" sinceVersion="1">82</validValue>
        <validValue name="MIN_QTY_ABOVE_QUANTITY" description="The minimum quantity exceeds the order quantity" sinceVersion="1">83</validValue>
        <validValue name="FIELD_NOT_ALLOWED" description="A field is not valid with the order's type, side or time in force, or with the command's other fields" sinceVersion="1">84</validValue>
        <validValue name="NO_REFERENCE_PRICE" description="The request needs a last trade, mark or index price, and the instrument has none yet" sinceVersion="1">85</validValue>
        <validValue name="NO_LIQUIDITY" description="A market-to-limit order found the opposite side empty" sinceVersion="1">86</validValue>
        <validValue name="LINK_ACROSS_INSTRUMENTS" description="Linked orders must all be in one instrument" sinceVersion="1">87</validValue>
        <validValue name="BAD_BRACKET" description="A bracket leg has the wrong side, type, quantity, time in force, flag or price for its entry" sinceVersion="1">88</validValue>
        <validValue name="LINKED_ORDER_REJECTED" description="Another order in the same pair or bracket was rejected; see that order's reason" sinceVersion="1">89</validValue>
        <validValue name="MEMBERS_NOT_READY" description="Not every node has announced support for the new rules version" sinceVersion="1">90</validValue>
        <validValue name="RULES_IN_FORCE" description="The exchange already runs this rules version, or a newer one" sinceVersion="1">91</validValue>

        <validValue name="DUPLICATE_REQUEST" description="The same request was already processed, and was not applied again" sinceVersion="1">110</validValue>
        <validValue name="REQUEST_KEY_REUSED" description="The request key or payment reference was already used for a different request" sinceVersion="1">111</validValue>
        <validValue name="UNKNOWN_ALERT" description="No pending alert has this id; it may already have triggered" sinceVersion="1">112</validValue>

        <validValue name="UNKNOWN_KEY" description="The key is not registered. Ask the operator to register it" sinceVersion="1">120</validValue>
        <validValue name="KEY_REVOKED" description="The key was revoked, and can never be used again" sinceVersion="1">121</validValue>
        <validValue name="KEY_REQUIRED" description="A participant name alone is not accepted. Connect with a key" sinceVersion="1">122</validValue>
        <validValue name="MISSING_ROLE" description="The key or API token lacks the required role" sinceVersion="1">123</validValue>
        <validValue name="TOO_MANY_KEYS" description="The client already has two live keys. Revoke one first" sinceVersion="1">124</validValue>
        <validValue name="LAST_ADMIN_KEY" description="This would revoke the last admin key of the operators. Register another first" sinceVersion="1">125</validValue>
        <validValue name="BAD_SIGNATURE" description="The signature is wrong, or answers an earlier challenge" sinceVersion="1">126</validValue>
        <validValue name="TOO_MANY_ATTEMPTS" description="The node is too busy checking logins. Connect again" sinceVersion="1">127</validValue>

        <validValue name="LIMIT_EXCEEDED" description="The order would breach a risk limit of the participant, account or session" sinceVersion="2">130</validValue>
        <validValue name="BLOCKED" description="The participant, account or session is blocked or killed until an operator releases it" sinceVersion="2">131</validValue>
        <validValue name="PRICE_COLLAR" description="The price is too aggressive: it lies beyond the collar around the reference price" sinceVersion="2">132</validValue>
        <validValue name="QUOTE_CROSSED" description="The quote's bid is not below its ask" sinceVersion="2">133</validValue>
        <validValue name="UNKNOWN_TRADE" description="No recent trade of the instrument has this id" sinceVersion="2">134</validValue>
        <validValue name="ALREADY_BUSTED" description="The trade has already been busted" sinceVersion="2">135</validValue>
        <validValue name="UNKNOWN_CALENDAR" description="No calendar has this name" sinceVersion="2">136</validValue>
        <validValue name="STEPS_OVERLAP" description="A calendar step must come after the previous step and its random end" sinceVersion="2">137</validValue>
        <validValue name="NO_NEXT_STEP" description="The instrument has no scheduled step left" sinceVersion="2">138</validValue>
        <validValue name="SESSION_IN_USE" description="The session cannot be removed: it is attached, has live orders or alerts, or is part of an unfinished job" sinceVersion="2">139</validValue>

        <validValue name="INSUFFICIENT_FUNDS" description="The available balance does not cover the order or payment" sinceVersion="2">140</validValue>
        <validValue name="NOT_REDUCING" description="A reduce-only order has no opposite position, or a replace would exceed that position" sinceVersion="2">141</validValue>
        <validValue name="EXPIRED" description="The instrument has expired and been settled at its final price" sinceVersion="2">142</validValue>
        <validValue name="UNKNOWN_ASSET" description="No such asset (currency) is defined" sinceVersion="2">143</validValue>
        <validValue name="FRACTIONAL_VALUE" description="A lot, or the value of a lot at one tick, is not a whole number of the asset's smallest unit" sinceVersion="2">144</validValue>
        <validValue name="BAD_TIERS" description="Margin tiers must start at 0 and ascend, each with 0 &lt; maintenance &lt; initial &lt;= 1,000,000" sinceVersion="2">145</validValue>
        <validValue name="WRONG_SHARD" description="This cluster is not the shard that the client expects. Check the shard file" sinceVersion="2">146</validValue>

        <validValue name="TOKEN_REVOKED" description="The API token was revoked, and can never be registered again" sinceVersion="2">150</validValue>
        <validValue name="TOO_MANY_TOKENS" description="The participant already has the maximum number of live API tokens. Revoke one first" sinceVersion="2">151</validValue>
        <validValue name="UNKNOWN_SHARD" description="The shard is not linked: it does not exist, or no relay has reached both shards yet" sinceVersion="2">155</validValue>
        <validValue name="OTHER_CLUSTER" description="The shard's cluster id differs from the one in the command" sinceVersion="2">156</validValue>
        <validValue name="TRANSFER_OUT_OF_ORDER" description="This is not the next transfer between the two shards; one of them may have been restored from a backup" sinceVersion="2">157</validValue>
        <validValue name="STALE_PRICE" description="The index or mark price is in doubt. Positions can be reduced, but the money that they put at risk cannot be spent or withdrawn" sinceVersion="3">160</validValue>
        <validValue name="REFERENCE_TOO_OLD" description="A payment with this reference was already booked, too long ago to compare its details" sinceVersion="3">161</validValue>
        <validValue name="PRICE_JUMP" description="An index, mark or final price, or a funding rate, is beyond what the price guard allows" sinceVersion="3">162</validValue>
        <validValue name="NO_HELD_PRICE" description="The price guard holds no price to confirm" sinceVersion="3">163</validValue>
      <validValue name="FROZEN" description="The money of the account or its participant is frozen" sinceVersion="3">170</validValue>
      <validValue name="OPEN_ORDERS" description="An account still has live orders" sinceVersion="3">171</validValue>
      <validValue name="OPEN_POSITIONS" description="There are open positions" sinceVersion="3">172</validValue>
      <validValue name="HAS_FUNDS" description="An account still has money, or a transfer in flight" sinceVersion="3">173</validValue>
      <validValue name="ID_RETIRED" description="The id belonged to something that was delisted or closed, and is never reused" sinceVersion="3">174</validValue>
      <validValue name="OPERATOR_NEEDED" description="The first operator and the sender must stay operators" sinceVersion="3">175</validValue>
      <validValue name="BELOW_USAGE" description="The capacity limit would be below its usage" sinceVersion="3">176</validValue>
      <validValue name="INSUFFICIENT_MEMORY" description="A node's heap is too small for the capacity limit" sinceVersion="3">177</validValue>
      <validValue name="MONEY_HELD" description="The money is held after a restore, until an operator has run 'tally shards reconcile'" sinceVersion="3">180</validValue>
      <validValue name="OTHER_GENERATION" description="A shard was restored after the command was prepared" sinceVersion="3">181</validValue>
      <validValue name="CLOCK_NOT_AHEAD" description="Engine time is not ahead of the clock" sinceVersion="3">179</validValue>
        <validValue name="LOSS_UNPAID" description="The trade cannot be busted, because one of its accounts has since left a loss unpaid" sinceVersion="4">182</validValue>
        <validValue name="SITE_CLOSED" description="The exchange was restored from a backup, and is closed until an operator opens it" sinceVersion="4">183</validValue>
        <validValue name="SITE_RETIRED" description="Another site has taken over the exchange. This one can only be read" sinceVersion="4">184</validValue>
        <validValue name="MMP_FROZEN" description="Market maker protection was triggered. Reset it, or wait until its freeze ends" sinceVersion="4">185</validValue>
        <validValue name="UNKNOWN_MMP" description="The account has no market maker protection for this instrument or group" sinceVersion="4">186</validValue>
    </enum>

    <type name="ClOrdText" primitiveType="char" length="36" characterEncoding="US-ASCII" description="Text id of an order: printable ASCII, padded with zero bytes; empty where it has none"/>
    <type name="OptionalOffset" primitiveType="int64" presence="optional" description="A distance from a price, in ticks or basis points"/>
    <enum name="PegType" encodingType="uint8" description="The price that a pegged order follows (compare FIX 1094)">
        <validValue name="BID">1</validValue>
        <validValue name="ASK">2</validValue>
        <validValue name="MID">3</validValue>
    </enum>
    <enum name="TrailUnit" encodingType="uint8" description="Unit of the offset of a trailing stop (compare FIX 836)">
        <validValue name="TICKS">1</validValue>
        <validValue name="BASIS_POINTS">2</validValue>
    </enum>
    <enum name="SelfTradePrevention" encodingType="uint8" description="What happens when an aggressor meets an order of the same owner (compare FIX 2964)">
        <validValue name="NONE" description="They trade, and the trade is flagged">1</validValue>
        <validValue name="CANCEL_AGGRESSOR">2</validValue>
        <validValue name="CANCEL_RESTING">3</validValue>
        <validValue name="CANCEL_BOTH">4</validValue>
        <validValue name="DECREMENT" description="Both lose the smaller open quantity">5</validValue>
    </enum>
    <enum name="Standing" encodingType="uint8" description="The working state of a live order">
        <validValue name="ACTIVE" description="In the book, or on its way there">1</validValue>
        <validValue name="SLEEPING" description="An untriggered stop">2</validValue>
        <validValue name="ELECTED" description="Triggered, and queued to execute">3</validValue>
        <validValue name="PARKED" description="A pegged order without a price">4</validValue>
        <validValue name="HELD" description="A leg of a bracket whose entry has not traded">5</validValue>
        <validValue name="AWAITING_AUCTION" description="For an auction that has not begun">6</validValue>
        <validValue name="IN_AUCTION" description="A market order that waits for the uncross">7</validValue>
        <validValue name="AT_BAND" description="A triggered reduce-only stop that waits until the price bands let it trade" sinceVersion="4">8</validValue>
    </enum>
    <enum name="RestateReason" encodingType="uint8" description="Why the exchange changed an order (compare FIX 378)">
        <validValue name="TRIGGERED" description="A stop was triggered">1</validValue>
        <validValue name="ACTIVATED" description="A triggered order executes, or an order joins its auction">2</validValue>
        <validValue name="REFRESHED" description="An iceberg shows its next slice">3</validValue>
        <validValue name="REPEGGED" description="A pegged order has a new price">4</validValue>
        <validValue name="PARKED" description="A pegged order left the book">5</validValue>
        <validValue name="TRAILED" description="A trailing stop has a new stop price">6</validValue>
        <validValue name="ENTRY_FILLED" description="A bracket leg grows by a fill of its entry">7</validValue>
        <validValue name="DECREMENTED" description="Self-trade prevention reduced its quantity">8</validValue>
        <validValue name="OTHER_FILLED" description="The linked order traded, which reduced this one by the same quantity" sinceVersion="2">9</validValue>
        <validValue name="POSITION_REDUCED" description="A reduce-only order shrank to its position" sinceVersion="3">10</validValue>
        <validValue name="DEFERRED" description="A pegged order or a triggered stop waits outside the book for the work budget" sinceVersion="4">11</validValue>
        <validValue name="PRICE_BAND" description="A price band, or the auction that it started, left a reduce-only stop unfilled" sinceVersion="4">12</validValue>
        <validValue name="AMENDED" description="Its prices were rounded to a new tick" sinceVersion="4">13</validValue>
        <validValue name="RESTARTED" description="The price that this trailing stop followed no longer holds" sinceVersion="4">14</validValue>
    </enum>
    <enum name="OrderField" encodingType="uint8" description="A field of an order: the one that caused a reject (compare FIX 371), or the tag of a tagged attribute">
        <validValue name="INSTRUMENT">1</validValue>
        <validValue name="SIDE">2</validValue>
        <validValue name="ORD_TYPE">3</validValue>
        <validValue name="TIME_IN_FORCE">4</validValue>
        <validValue name="FLAGS">5</validValue>
        <validValue name="PRICE">6</validValue>
        <validValue name="ORDER_QTY">7</validValue>
        <validValue name="STOP_PX">8</validValue>
        <validValue name="DISPLAY_QTY">9</validValue>
        <validValue name="EXPIRE_TIME">10</validValue>
        <validValue name="MIN_QTY">11</validValue>
        <validValue name="TRAIL_OFFSET">12</validValue>
        <validValue name="PEG_TYPE">13</validValue>
        <validValue name="PEG_OFFSET">14</validValue>
        <validValue name="CL_ORD_TEXT">15</validValue>
        <validValue name="ALGO_ID" sinceVersion="2">16</validValue>
        <validValue name="CONTINGENCY_TYPE" sinceVersion="2">17</validValue>
    </enum>
    <enum name="PriceCondition" encodingType="uint8" description="The trade price that an alert waits for (compare FIX 1109)">
        <validValue name="AT_OR_ABOVE">1</validValue>
        <validValue name="AT_OR_BELOW">2</validValue>
        <validValue name="FROM_LAST_PRICE" description="Accepted as AT_OR_BELOW if the price is below the last trade price, else as AT_OR_ABOVE">3</validValue>
    </enum>
    <enum name="AlertStatus" encodingType="uint8" description="What an alert report says">
        <validValue name="SET">1</validValue>
        <validValue name="CANCELLED">2</validValue>
        <validValue name="TRIGGERED">3</validValue>
        <validValue name="LISTED" description="Answer to a ListRequest">4</validValue>
    </enum>
    <enum name="ListKind" encodingType="uint8" description="What a ListRequest asks for">
        <validValue name="NOTHING" description="Only the ListEnd">1</validValue>
        <validValue name="INSTRUMENTS">2</validValue>
        <validValue name="PARTICIPANTS">3</validValue>
        <validValue name="ACCOUNTS">4</validValue>
        <validValue name="SESSION_ORDERS" description="Live orders that this session entered">5</validValue>
        <validValue name="PARTICIPANT_ORDERS" description="Live orders of all sessions of its participant">6</validValue>
        <validValue name="ALERTS" description="Alerts of its participant">7</validValue>
        <validValue name="LIMITS" description="Limits and their usage, for every participant that the requester may see" sinceVersion="2">8</validValue>
        <validValue name="BLOCKS" description="Which of these are blocked or killed" sinceVersion="2">9</validValue>
        <validValue name="PROTECTIONS" description="Collar, bands and next phase of the instruments that have any" sinceVersion="2">10</validValue>
        <validValue name="SCHEDULE" description="The upcoming steps of one instrument" sinceVersion="2">11</validValue>
        <validValue name="SESSIONS" description="Sessions of every participant that the requester may see" sinceVersion="2">12</validValue>
        <validValue name="ASSETS" sinceVersion="2">13</validValue>
        <validValue name="CLEARING" description="Terms, mark price and insurance fund of the cleared instruments" sinceVersion="2">14</validValue>
        <validValue name="BALANCES" description="Of its participant's accounts, or of all that it may see" sinceVersion="2">15</validValue>
        <validValue name="POSITIONS" description="Of its participant's accounts, or of all that it may see" sinceVersion="2">16</validValue>
        <validValue name="SHARDS" description="The linked shards, and the oldest transfer to each; only for requesters that see all accounts" sinceVersion="2">20</validValue>
        <validValue name="SHARD_ASSETS" description="The sums of the transfers to and from them; likewise" sinceVersion="2">21</validValue>
      <validValue name="FREEZES" description="The frozen participants and accounts that the requester may see" sinceVersion="3">22</validValue>
      <validValue name="CAPACITY" description="The capacity limits and their usage; only for requesters that see all accounts" sinceVersion="3">23</validValue>
      <validValue name="DIRECTORY" description="One entry, with the next ids and the revisions of definitions" sinceVersion="3">24</validValue>
      <validValue name="SHARD_DIFFERENCES" description="Lost transfers that are not booked yet; only for requesters that see all accounts" sinceVersion="3">25</validValue>
        <validValue name="MMP" description="Market maker protections, and the instruments of their groups" sinceVersion="4">26</validValue>
    </enum>
    <composite name="alertState" description="A price alert">
        <ref name="alertId" type="Sequence" description="Assigned by the exchange"/>
        <ref name="price" type="Price"/>
        <ref name="lastPx" type="OptionalPrice" description="The trade price that met the condition; absent before"/>
        <ref name="accountId" type="Id"/>
        <ref name="sessionId" type="Id" description="Session that set it"/>
        <ref name="instrumentId" type="Id"/>
        <ref name="condition" type="PriceCondition"/>
        <ref name="note" type="Description"/>
    </composite>
    <composite name="orderTerms" description="An order's attributes besides side, price and quantity; absent ones are null">
        <ref name="stopPx" type="OptionalPrice" description="(FIX 99)"/>
        <ref name="displayQty" type="OptionalQuantity" description="Size of the slices of an iceberg (FIX 1138)"/>
        <ref name="displayedQty" type="OptionalQuantity" description="What is left of the current slice"/>
        <ref name="expireTime" type="OptionalTimeNs" description="(FIX 126)"/>
        <ref name="minQty" type="OptionalQuantity" description="(FIX 110)"/>
        <ref name="trailOffset" type="OptionalOffset"/>
        <ref name="pegOffset" type="OptionalOffset" description="In ticks (FIX 211)"/>
        <ref name="pegLimit" type="OptionalPrice" description="Limit of a pegged order; the price of the order is its pegged price"/>
        <ref name="ocoOrderId" type="OptionalOrderId" description="The other order of its pair"/>
        <ref name="bracketOrderId" type="OptionalOrderId" description="For a leg, its bracket's entry; for an entry, its take-profit"/>
        <ref name="selfTradeGroup" type="OptionalId" description="(FIX 2362)"/>
        <ref name="trailUnit" type="TrailUnit"/>
        <ref name="pegType" type="PegType"/>
        <ref name="selfTradePrevention" type="SelfTradePrevention"/>
        <ref name="standing" type="Standing" description="Null for a rejected order"/>
        <ref name="clOrdText" type="ClOrdText"/>
    </composite>
    <composite name="taggedTerm" description="An order attribute that orderEntry and orderTerms have no field for; dictionary.txt lists them">
        <type name="value" primitiveType="int64" description="A number, or the value of an enumeration"/>
        <ref name="tag" type="OrderField"/>
        <type name="leg" primitiveType="uint8" description="Which order of a pair or bracket has it, from 0; 0 in all other messages"/>
    </composite>

    <type name="OptionalName" primitiveType="char" length="24" characterEncoding="US-ASCII" description="As Name; may be empty"/>
    <type name="Decimal" primitiveType="int64" description="A number with four decimals whatever the instrument, 0 to 10^14: 25000 stands for 2.5"/>
    <type name="OptionalDecimal" primitiveType="int64" presence="optional" description="As Decimal; absent if it does not apply"/>
    <type name="OptionalPercent" primitiveType="int64" presence="optional" description="A percentage with four decimals, 0.0001 to 100: 25000 stands for 2.5"/>
    <type name="OptionalSeconds" primitiveType="int32" presence="optional" description="A duration, 1 s to a day"/>
    <type name="OptionalHour" primitiveType="int32" presence="optional" description="An hour of the day in UTC, 0 to 23"/>
    <enum name="ContingencyType" encodingType="uint8" description="How the orders of a pair or bracket are linked (FIX 1385)">
        <validValue name="ONE_CANCELS_OTHER" description="A fill of one leg cancels the other; the default">1</validValue>
        <validValue name="ONE_TRIGGERS_OTHER" description="A pair that is a bracket with one leg">2</validValue>
        <validValue name="ONE_REDUCES_OTHER" description="A fill of one leg takes the same quantity off the other">3</validValue>
    </enum>
    <enum name="LimitKind" encodingType="uint8" description="What a limit applies to, in the order in which limits are checked">
        <validValue name="MARKET" description="Whether orders may be entered at all">1</validValue>
        <validValue name="SHORT_SALES" description="Whether short sales are allowed, must be marked, or are forbidden">2</validValue>
        <validValue name="MESSAGE_RATE" description="Messages per second that enter or replace orders">3</validValue>
        <validValue name="ORDER_QUANTITY" description="Open quantity of one order">4</validValue>
        <validValue name="ORDER_VALUE" description="Price times open quantity of one order">5</validValue>
        <validValue name="OPEN_ORDERS" description="Number of live orders">6</validValue>
        <validValue name="OPEN_QUANTITY" description="Open quantity of all orders of one side">7</validValue>
        <validValue name="OPEN_VALUE" description="Value of all orders of one side">8</validValue>
        <validValue name="DAY_QUANTITY" description="Quantity traded today, plus what is open">9</validValue>
        <validValue name="DAY_VALUE" description="Value traded today, plus what is open">10</validValue>
        <validValue name="POSITION" description="Position in one derivative, with the counted orders of one side" sinceVersion="3">11</validValue>
    </enum>
    <enum name="Permission" encodingType="uint8" description="The setting of the limits MARKET and SHORT_SALES">
        <validValue name="ALLOWED">1</validValue>
        <validValue name="MARKED" description="SHORT_SALES only: a sale beyond the holding needs the flag SHORT">2</validValue>
        <validValue name="FORBIDDEN">3</validValue>
    </enum>
    <enum name="Scope" encodingType="uint8" description="Whose limit or block it is">
        <validValue name="PARTICIPANT">1</validValue>
        <validValue name="ACCOUNT">2</validValue>
        <validValue name="SESSION">3</validValue>
    </enum>
    <enum name="TraderStatus" encodingType="uint8" description="Whether a participant, account or session may enter orders">
        <validValue name="ACTIVE">1</validValue>
        <validValue name="BLOCKED" description="New orders are rejected; live ones stay">2</validValue>
        <validValue name="KILLED" description="Blocked, and its orders are cancelled">3</validValue>
    </enum>
    <enum name="PhaseReason" encodingType="uint8" description="Why the exchange itself changes a phase">
        <validValue name="SCHEDULE" description="A step of the calendar">1</validValue>
        <validValue name="PRICE_BAND" description="A trade would have left the band">2</validValue>
        <validValue name="AUCTION_END" description="A volatility or reopening auction reached its end time">3</validValue>
        <validValue name="PROLONGED_AUCTION_END" description="The same, after the auction was extended">4</validValue>
    </enum>
    <enum name="StepAction" encodingType="uint8" description="What an operator does with the next scheduled step">
        <validValue name="MOVE">1</validValue>
        <validValue name="SKIP">2</validValue>
    </enum>
    <enum name="OrderIdKind" encodingType="uint8" description="What the ids of a list are">
        <validValue name="ORDER_ID">1</validValue>
        <validValue name="CL_ORD_ID">2</validValue>
    </enum>
    <composite name="refusal" description="Details of a reject by a limit, a trading block, the collar or the funds check; all null otherwise">
        <ref name="limitValue" type="OptionalDecimal" description="What the limit allows"/>
        <ref name="limitAsked" type="OptionalDecimal" description="What the order would have brought it to; saturates above 10^14"/>
        <ref name="collarPrice" type="OptionalPrice" description="The furthest price that the collar allows"/>
        <ref name="shortfall" type="OptionalAmount" description="The amount by which funds fall short; saturates at 2^63 - 1"/>
        <ref name="assetId" type="OptionalId" description="The asset of the shortfall"/>
        <ref name="limitKind" type="LimitKind"/>
        <ref name="limitScope" type="Scope" description="Whose limit or block it is"/>
    </composite>

    <type name="Amount" primitiveType="int64" description="Money in the smallest unit of its asset: the one that the message names, or else the quote asset of its instrument"/>
    <type name="OptionalAmount" primitiveType="int64" presence="optional" description="As Amount; absent if it does not apply"/>
    <type name="NotePart" primitiveType="char" length="32" characterEncoding="US-ASCII" description="32 bytes of a note, which the exchange does not read"/>
    <type name="WideAmount" primitiveType="uint8" length="32" description="As Amount, in 256 bits of two's complement, the lowest byte first"/>
    <type name="WideQuantity" primitiveType="uint8" length="32" description="As Quantity, in 256 bits of two's complement, the lowest byte first"/>
    <type name="Ppm" primitiveType="int32" description="A rate in parts per million"/>
    <type name="OptionalPpm" primitiveType="int32" presence="optional" description="As Ppm; absent if it does not apply"/>
    <type name="OptionalMillis" primitiveType="int32" presence="optional" description="A duration in milliseconds, 0 or more"/>
    <type name="OptionalRate" primitiveType="int64" presence="optional" description="A signed fraction with nine decimals: 100000 stands for 0.0001"/>
    <type name="OptionalNumber" primitiveType="int64" presence="optional" description="Any number; its field says what it means"/>
    <enum name="ClearingKind" encodingType="uint8" description="How the trades of an instrument are cleared">
        <validValue name="SPOT" description="The base asset is exchanged for the quote asset">1</validValue>
        <validValue name="FUTURE" description="Trades change positions, which are settled at mark prices">2</validValue>
        <validValue name="PERPETUAL" description="As FUTURE, with funding">3</validValue>
    </enum>
    <enum name="LedgerAccount" encodingType="uint8" description="Where the money of an asset is">
        <validValue name="CASH" description="Of an account">1</validValue>
        <validValue name="HOLD" description="Of an account, for its spot orders">2</validValue>
        <validValue name="FEES">3</validValue>
        <validValue name="COMMON_POOL" description="The common insurance fund of all derivatives in the asset">4</validValue>
        <validValue name="POOL" description="The insurance fund of one derivative">5</validValue>
        <validValue name="SETTLEMENT" description="Empty between settlement cycles">6</validValue>
        <validValue name="OUTSIDE" description="The external account. Negative: inflows less outflows">7</validValue>
    </enum>
    <enum name="TransferKind" encodingType="uint8" description="Why money moves">
        <validValue name="DEPOSIT">1</validValue>
        <validValue name="WITHDRAWAL">2</validValue>
        <validValue name="TRANSFER" description="Between two accounts of one participant">3</validValue>
        <validValue name="INSURANCE" description="A deposit into an insurance fund">4</validValue>
        <validValue name="PAYOUT" description="A withdrawal from the fees or an insurance fund">5</validValue>
        <validValue name="HOLD" description="An order holds it">6</validValue>
        <validValue name="RELEASE" description="An order no longer holds it">7</validValue>
        <validValue name="TRADE" description="The quantity or the value of a spot trade">8</validValue>
        <validValue name="FEE">9</validValue>
        <validValue name="REBATE">10</validValue>
        <validValue name="BUST" description="Reverses what a busted trade moved">11</validValue>
        <validValue name="SETTLEMENT" description="A loss or gain in a settlement cycle">12</validValue>
        <validValue name="FUNDING" description="The same in a funding cycle, funding included">13</validValue>
        <validValue name="COVER" description="An insurance fund covers what the losers of a settlement cycle did not pay">14</validValue>
        <validValue name="SURPLUS" description="What is left over from a settlement cycle">15</validValue>
        <validValue name="CLOSE_OUT" description="What a liquidated account pays to the insurance fund">16</validValue>
        <validValue name="POOL_MERGE" description="An expired derivative's insurance fund is merged into the common fund">17</validValue>
        <validValue name="TO_SHARD" description="Sent to another shard">18</validValue>
        <validValue name="FROM_SHARD" description="Received from another shard">19</validValue>
        <validValue name="SHARD_RETURN" description="The other shard could not book it">20</validValue>
        <validValue name="BUDGET" description="The common fund tops up a derivative's insurance fund for a liquidation order" sinceVersion="3">21</validValue>
        <validValue name="REFUND" description="The part of a liquidation charge that the fee and the closing cost left over" sinceVersion="4">22</validValue>
        <validValue name="DEBT" description="An account repays a loss that it had left unpaid" sinceVersion="4">23</validValue>
    </enum>
    <enum name="ShardTransferStatus" encodingType="uint8" description="The outcome of a transfer to another shard. With all but the first two, the money is returned">
        <validValue name="UNDER_WAY">1</validValue>
        <validValue name="ARRIVED">2</validValue>
        <validValue name="UNKNOWN_ASSET" description="The receiver has no asset with this id">3</validValue>
        <validValue name="OTHER_ASSET" description="The receiver's asset with this id has a different symbol or different decimals">4</validValue>
        <validValue name="UNKNOWN_ACCOUNT" description="The receiver has no account with this id">5</validValue>
        <validValue name="OTHER_ACCOUNT" description="The receiver's account with this id has a different name or owner">6</validValue>
        <validValue name="NO_ROOM" description="The receiver has reached a capacity limit of its ledger">7</validValue>
        <validValue name="NUMBER_TAKEN" description="After a restore: the receiver took a different transfer under this number" sinceVersion="3">8</validValue>
    </enum>
    <enum name="MarkKind" encodingType="uint8" description="What starts a settlement cycle">
        <validValue name="GIVEN">1</validValue>
        <validValue name="COMPUTED" description="The median, on request">2</validValue>
        <validValue name="TIMED" description="The median, after the interval">3</validValue>
        <validValue name="FUNDING" description="At the current mark price">4</validValue>
        <validValue name="FINAL" description="The instrument expires">5</validValue>
        <validValue name="INDEX" description="A new index left the mark price outside its band" sinceVersion="3">6</validValue>
        <validValue name="TERMS" description="New margin terms" sinceVersion="3">7</validValue>
        <validValue name="UPGRADE" description="The upgrade to version 4 of the rules" sinceVersion="3">8</validValue>
        <validValue name="PRE_FUNDING" description="Settles trading profit at the current mark price, so that funding is booked apart from it" sinceVersion="4">9</validValue>
    </enum>
    <enum name="PositionCause" encodingType="uint8" description="Why a position changes">
        <validValue name="TRADE">1</validValue>
        <validValue name="BUST">2</validValue>
        <validValue name="CLOSE_OUT">3</validValue>
        <validValue name="EXPIRY">4</validValue>
        <validValue name="DELEVERAGING" description="Closed against a liquidated position, without a trade" sinceVersion="3">5</validValue>
    </enum>
    <enum name="MmpLimit" encodingType="uint8" description="The limit that triggered a market maker protection">
        <validValue name="QUANTITY" description="Bought plus sold">1</validValue>
        <validValue name="NET" description="The difference between bought and sold">2</validValue>
    </enum>
    <enum name="DebtCause" encodingType="uint8" description="Why a debt changes">
        <validValue name="UNPAID" description="The account left a loss unpaid">1</validValue>
        <validValue name="REPAID" description="It was taken from the available balance, in whole or in part">2</validValue>
        <validValue name="WRITTEN_OFF" description="The account has nothing left in the asset">3</validValue>
    </enum>

    <enum name="SiteState" encodingType="uint8" description="Whether a cluster may run the exchange">
        <validValue name="OPEN" description="It trades and pays">0</validValue>
        <validValue name="CLOSED" description="It was restored, and waits for the operator">1</validValue>
        <validValue name="OPENING" description="It is cancelling the restored orders, and opens after the last">2</validValue>
        <validValue name="RETIRED" description="Another has taken over">3</validValue>
    </enum>

    <enum name="OutsidePrice" encodingType="uint8" description="An external price, which is given to the exchange">
        <validValue name="INDEX">1</validValue>
        <validValue name="MARK">2</validValue>
        <validValue name="FINAL" description="A final price, also that of a delisting" sinceVersion="4">3</validValue>
    </enum>
    <enum name="CapacityKind" encodingType="uint8" description="A capacity limit of the genesis">
      <validValue name="OPEN_ORDERS">1</validValue>
      <validValue name="FILLS_PER_COMMAND">2</validValue>
      <validValue name="AUCTION_ORDERS">3</validValue>
      <validValue name="WORK_PER_STEP">4</validValue>
      <validValue name="RING_BYTES_PER_SESSION">5</validValue>
      <validValue name="RING_BYTES_TOTAL">6</validValue>
      <validValue name="INSTRUMENTS">7</validValue>
      <validValue name="PARTICIPANTS">8</validValue>
      <validValue name="ACCOUNTS">9</validValue>
      <validValue name="SESSIONS">10</validValue>
      <validValue name="CONNECTIONS">11</validValue>
    </enum>
    <enum name="FrameJoining" encodingType="uint8" description="Whether the commands of one CommandRows share a frame">
        <validValue name="ON">1</validValue>
        <validValue name="OFF">2</validValue>
    </enum>
    <enum name="PayoutSource" encodingType="uint8" description="Which of the exchange's own balances pays">
        <validValue name="FEES">1</validValue>
        <validValue name="POOL" description="A derivative's insurance fund, or an asset's common fund">2</validValue>
    </enum>
    <composite name="clearingTerms" description="How an instrument is cleared, except for its margin tiers">
        <ref name="multiplier" type="Bound" description="Its digits; 1 for spot"/>
        <ref name="markIntervalMs" type="OptionalMillis" description="Time from a settlement cycle to the next timed mark price; absent: none are computed"/>
        <ref name="quoteAssetId" type="Id"/>
        <ref name="baseAssetId" type="OptionalId" description="Spot only"/>
        <ref name="makerFeePpm" type="Ppm" description="Negative for a rebate"/>
        <ref name="takerFeePpm" type="Ppm"/>
        <ref name="houseRangePpm" type="OptionalPpm" description="The liquidation range: how far from the mark price liquidation orders trade; absent: the maintenance rate of the first tier"/>
        <ref name="maxPositions" type="OptionalId" description="Maximum number of accounts with a position, an unsettled amount or a counted order; absent: 131,072"/>
        <type name="multiplierDecimals" primitiveType="uint8" description="How many of the multiplier's digits are decimals, 0 to 18"/>
        <ref name="clearingKind" type="ClearingKind"/>
    </composite>
</types>
