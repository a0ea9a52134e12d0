<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="org.tallystick.codecs.events" id="711" version="4" semanticVersion="0.5"
                   description="The recorded event stream: frames and the events in them" byteOrder="littleEndian">
    <xi:include href="common-types.xml"/>
    <types>
        <composite name="messageHeader" description="Standard SBE header in front of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <set name="FrameFlags" encodingType="uint8" description="Place of a frame in its transaction. Bits 2 to 7 count the ClockReset events so far, modulo 64">
            <choice name="firstOfTransaction">0</choice>
            <choice name="lastOfTransaction">1</choice>
        </set>
        <composite name="orderState" description="An order as it stands after the event">
            <type name="orderId" primitiveType="int64" description="(FIX 37)"/>
            <type name="clOrdId" primitiveType="int64" description="(FIX 11)"/>
            <type name="price" primitiveType="int64" presence="optional" description="Limit (FIX 44), absent on market orders"/>
            <type name="leavesQty" primitiveType="int64" description="Open quantity (FIX 151)"/>
            <type name="cumQty" primitiveType="int64" description="Filled quantity (FIX 14)"/>
            <type name="accountId" primitiveType="int32" description="(FIX 1)"/>
            <type name="sessionId" primitiveType="int32" description="Session that entered the order"/>
            <type name="instrumentId" primitiveType="int32" description="(FIX 48)"/>
            <ref name="side" type="Side"/>
            <ref name="ordType" type="OrdType"/>
            <ref name="timeInForce" type="TimeInForce"/>
            <ref name="flags" type="OrderFlags"/>
        </composite>
        <composite name="tradeSide" description="One of the two orders of a trade, as it stands after it">
            <type name="orderId" primitiveType="int64"/>
            <type name="clOrdId" primitiveType="int64"/>
            <type name="price" primitiveType="int64" presence="optional"/>
            <type name="leavesQty" primitiveType="int64"/>
            <type name="cumQty" primitiveType="int64"/>
            <type name="accountId" primitiveType="int32"/>
            <type name="sessionId" primitiveType="int32"/>
        </composite>
    </types>

    <!-- The frame: this message, then `count` events, each behind an event prefix (docs/reference/protocol.md). -->
    <sbe:message name="FrameHeader" id="1" description="Begins every frame; a frame holds whole events of one transaction, and a joined frame several whole transactions">
        <field name="firstSeq" id="1" type="Sequence" description="Sequence number of the first event in the frame"/>
        <field name="logPosition" id="2" type="LogPosition" description="Log position of the command"/>
        <field name="logTime" id="3" type="TimeNs" description="Log timestamp of the command"/>
        <field name="engineTime" id="4" type="TimeNs" description="Engine time while it was applied"/>
        <field name="runningHash" id="5" type="Hash64" description="XXH64 of the frame's events, seeded with the previous frame's running hash"/>
        <field name="causeClientSeq" id="6" type="OptionalSequence" description="clientSeq of the command; absent if no session caused it"/>
        <field name="causeSessionId" id="7" type="OptionalId"/>
        <field name="rulesVersion" id="8" type="uint16"/>
        <field name="count" id="9" type="uint16" description="Events in this frame, 1 or more"/>
        <field name="causeKind" id="10" type="CauseKind"/>
        <field name="flags" id="11" type="FrameFlags"/>
        <field name="format" id="12" type="uint8" description="Format of the frame: 1, or 2 for a joined frame"/>
    </sbe:message>

    <sbe:message name="EventPrefix" id="2" description="Precedes each event's SBE header; it has no SBE header itself">
        <field name="length" id="1" type="uint16" description="Length of the event in bytes, this prefix included"/>
        <field name="topic" id="2" type="Topic"/>
        <field name="reserved" id="3" type="uint8" description="0. In a joined frame, n above 0 begins the transaction of the command that came n later"/>
    </sbe:message>

    <!-- Topic ORDERS -->
    <sbe:message name="OrderAccepted" id="10" description="A new order was accepted; its trades, if any, follow">
        <field name="order" id="100" type="orderState"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderRejected" id="11" description="A new order was rejected">
        <field name="clOrdId" id="11" type="ClOrdId"/>
        <field name="price" id="44" type="OptionalPrice"/>
        <field name="orderQty" id="38" type="Quantity"/>
        <field name="stopPx" id="99" type="OptionalPrice"/>
        <field name="displayQty" id="1138" type="OptionalQuantity"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="side" id="54" type="Side"/>
        <field name="ordType" id="40" type="OrdType"/>
        <field name="timeInForce" id="59" type="TimeInForce"/>
        <field name="flags" id="18" type="OrderFlags"/>
        <field name="reason" id="103" type="RejectReason"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1" description="Without stopPx and displayQty, which are above"/>
        <field name="rejectField" id="371" type="OrderField" presence="optional" sinceVersion="1"/>
        <field name="refusal" id="5230" type="refusal" sinceVersion="2"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderReplaced" id="12" description="An order has a new price, quantity or client order id; its trades, if any, follow">
        <field name="order" id="100" type="orderState"/>
        <field name="previousClOrdId" id="41" type="ClOrdId"/>
        <field name="previousPrice" id="5101" type="OptionalPrice"/>
        <field name="previousLeavesQty" id="5102" type="Quantity"/>
        <field name="priorityKept" id="5103" type="uint8" description="1: it kept its place in the queue, 0: it went to the back"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1"/>
        <field name="previousClOrdText" id="5202" type="ClOrdText" sinceVersion="1" description="The text id before a replace that gave a new one"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderReduced" id="13" description="Quantity was taken off an order, which kept its place">
        <field name="order" id="100" type="orderState"/>
        <field name="reducedQty" id="5041" type="Quantity"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderCancelled" id="14" description="An order ended without being filled; leavesQty is 0, cancelledQty what was open">
        <field name="order" id="100" type="orderState"/>
        <field name="cancelledQty" id="84" type="Quantity" description="(FIX 84)"/>
        <field name="reason" id="5060" type="CancelReason"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderExpired" id="15" description="An order ended with its day or at its expiry time; leavesQty is 0, expiredQty what was open">
        <field name="order" id="100" type="orderState"/>
        <field name="expiredQty" id="84" type="Quantity"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderChangeRejected" id="16" description="A cancel, replace, reduce or status request was rejected; nothing changed">
        <field name="origClOrdId" id="41" type="OptionalClOrdId"/>
        <field name="orderId" id="37" type="OptionalOrderId"/>
        <field name="clOrdId" id="11" type="OptionalClOrdId"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="kind" id="434" type="ChangeKind"/>
        <field name="reason" id="102" type="RejectReason"/>
        <field name="origClOrdText" id="5202" type="ClOrdText" sinceVersion="1"/>
        <field name="clOrdText" id="5201" type="ClOrdText" sinceVersion="1"/>
        <field name="rejectField" id="371" type="OrderField" presence="optional" sinceVersion="1"/>
        <field name="refusal" id="5230" type="refusal" sinceVersion="2"/>
    </sbe:message>
    <sbe:message name="MassCancelCompleted" id="17" description="A mass cancel has ended all orders it reached">
        <field name="affectedOrders" id="533" type="Count"/>
        <field name="massCancelId" id="11" type="OptionalClOrdId"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
    </sbe:message>
    <sbe:message name="MassCancelRejected" id="18" description="A mass cancel was rejected">
        <field name="massCancelId" id="11" type="OptionalClOrdId"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
        <field name="reason" id="532" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="OrderRestated" id="19" sinceVersion="1" description="The exchange changed an order by its rules; its trades, if any, follow. Only DECREMENTED keeps its place">
        <field name="order" id="100" type="orderState"/>
        <field name="previousLeavesQty" id="5102" type="Quantity"/>
        <field name="reason" id="378" type="RestateReason"/>
        <field name="terms" id="5200" type="orderTerms"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="MassCancelEnded" id="113" sinceVersion="2" description="A MassCancelRequest or a kill has reached all its orders">
        <field name="massCancelId" id="11" type="OptionalClOrdId"/>
        <field name="found" id="5646" type="Count" description="Orders that matched: cancelled and too late together"/>
        <field name="cancelled" id="5647" type="Count"/>
        <field name="tooLate" id="5648" type="Count" description="Orders that had ended before their turn, and listed ids that match no live order"/>
        <field name="participantId" id="453" type="OptionalId" description="Absent: all participants"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
        <field name="sessionId" id="5005" type="Id" description="The session that asked"/>
        <field name="reason" id="5006" type="CancelReason" description="MASS_CANCEL or KILLED"/>
    </sbe:message>

    <!-- Topic ORDERS: alerts -->
    <sbe:message name="AlertSet" id="110" sinceVersion="1" description="An alert waits for its price">
        <field name="alert" id="5407" type="alertState"/>
    </sbe:message>
    <sbe:message name="AlertCancelled" id="111" sinceVersion="1" description="Its owner cancelled an alert">
        <field name="alert" id="5407" type="alertState"/>
    </sbe:message>
    <sbe:message name="AlertTriggered" id="112" sinceVersion="1" description="A trade price met an alert's condition, which ends the alert">
        <field name="alert" id="5407" type="alertState"/>
    </sbe:message>

    <!-- Topic TRADES -->
    <sbe:message name="Trade" id="20" description="Two orders traded">
        <field name="tradeId" id="1003" type="OrderId" description="(FIX 1003)"/>
        <field name="price" id="31" type="Price" description="(FIX 31)"/>
        <field name="quantity" id="32" type="Quantity" description="(FIX 32)"/>
        <field name="buy" id="5110" type="tradeSide"/>
        <field name="sell" id="5111" type="tradeSide"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="aggressor" id="2446" type="AggressorSide"/>
        <field name="buyClOrdText" id="5203" type="ClOrdText" sinceVersion="1"/>
        <field name="sellClOrdText" id="5204" type="ClOrdText" sinceVersion="1"/>
        <field name="selfTrade" id="5205" type="uint8" sinceVersion="1" description="1: both orders of the trade have one owner"/>
        <field name="buyFee" id="5837" type="OptionalAmount" sinceVersion="2" description="What the buy paid, negative for a rebate. Both fees are absent if both are 0"/>
        <field name="sellFee" id="5838" type="OptionalAmount" sinceVersion="2"/>
    </sbe:message>
    <sbe:message name="TradeBusted" id="21" sinceVersion="2" description="An operator cancelled a trade; books and orders stay as they are">
        <field name="tradeId" id="1003" type="OrderId"/>
        <field name="price" id="44" type="Price"/>
        <field name="quantity" id="32" type="Quantity"/>
        <field name="buyOrderId" id="5663" type="OrderId"/>
        <field name="sellOrderId" id="5664" type="OrderId"/>
        <field name="buyClOrdId" id="5665" type="ClOrdId"/>
        <field name="sellClOrdId" id="5666" type="ClOrdId"/>
        <field name="buyAccountId" id="5667" type="Id"/>
        <field name="sellAccountId" id="5668" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="buyFee" id="5837" type="OptionalAmount" sinceVersion="4" description="The fee of the buy, which is refunded; negative for a rebate that is taken back. Both fees are absent before version 7 of the rules"/>
        <field name="sellFee" id="5838" type="OptionalAmount" sinceVersion="4"/>
    </sbe:message>

    <!-- Topic BOOKS -->
    <sbe:message name="AuctionIndicativeChanged" id="30" description="What an uncross would do now; published from the timer when it changed">
        <field name="price" id="44" type="OptionalPrice" description="Absent if nothing would trade"/>
        <field name="volume" id="5065" type="Quantity"/>
        <field name="surplus" id="5066" type="Quantity"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="AuctionUncrossed" id="31" description="An uncross was carried out; its trades precede this event">
        <field name="price" id="44" type="OptionalPrice" description="Absent if the book was not crossed and nothing was done"/>
        <field name="volume" id="5065" type="Quantity"/>
        <field name="tradeCount" id="5112" type="Count"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="MarkSet" id="32" sinceVersion="2" description="A derivative has a new mark price, and a settlement cycle begins">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="markKind" id="5839" type="MarkKind"/>
        <field name="rate" id="5811" type="OptionalRate" description="Of funding, where it was given"/>
        <field name="fundingPerLot" id="5840" type="WideAmount" description="What a long lot owes and a short lot is due; 0 without funding"/>
        <field name="fundingFraction" id="6708" type="OptionalNumber" sinceVersion="4" description="With a funding period: the billionths of the smallest unit that a lot owes beyond fundingPerLot, with the same sign"/>
        <field name="scheduledTime" id="6709" type="OptionalTimeNs" sinceVersion="4" description="When scheduled funding was due"/>
    </sbe:message>
    <sbe:message name="IndexSet" id="33" sinceVersion="2" description="A derivative has an index price">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price"/>
    </sbe:message>
    <sbe:message name="PriceHeld" id="130" sinceVersion="3" description="The price guard rejected a price. External prices are stale until the next IndexSet or given MarkSet">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="anchorPrice" id="6004" type="Price" description="The latest index or given mark price that was accepted"/>
        <field name="heldKind" id="6007" type="OutsidePrice"/>
    </sbe:message>

    <sbe:message name="FundingForecast" id="430" sinceVersion="4" description="The time or the expected rate of the next scheduled funding has changed. Expiry ends the schedule without this event">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="nextFundingTime" id="6704" type="OptionalTimeNs" description="Absent while no funding is scheduled"/>
        <field name="nextFundingRate" id="6705" type="OptionalRate" description="What longs pay then, if prices and phase stay as they are"/>
    </sbe:message>

    <!-- Topic INSTRUMENTS -->
    <sbe:message name="InstrumentDefined" id="40">
        <field name="tickSize" id="969" type="Price"/>
        <field name="lotSize" id="561" type="Quantity"/>
        <field name="minQty" id="562" type="Quantity"/>
        <field name="maxQty" id="1140" type="Quantity"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="priceDecimals" id="5052" type="uint8"/>
        <field name="qtyDecimals" id="5053" type="uint8"/>
        <field name="kind" id="167" type="InstrumentKind"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="description" id="107" type="Description"/>
    </sbe:message>
    <sbe:message name="PhaseChanged" id="41">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="phase" id="625" type="TradingPhase"/>
        <field name="previousPhase" id="5113" type="TradingPhase"/>
        <field name="triggerPrice" id="5232" type="OptionalPrice" sinceVersion="2" description="With PRICE_BAND: the price of the trade that did not happen"/>
        <field name="phaseReason" id="5661" type="PhaseReason" presence="optional" sinceVersion="2" description="Absent if an operator set the phase"/>
    </sbe:message>
    <sbe:message name="ProtectionSet" id="42" sinceVersion="2" description="Collar and bands of an instrument, with their reference prices">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="collar" id="5627" type="OptionalPercent"/>
        <field name="dynamicBand" id="5628" type="OptionalPercent"/>
        <field name="staticBand" id="5629" type="OptionalPercent"/>
        <field name="minTicks" id="5630" type="OptionalId"/>
        <field name="auctionSeconds" id="5626" type="OptionalSeconds"/>
        <field name="randomEndSeconds" id="5631" type="OptionalSeconds"/>
        <field name="referencePrice" id="5652" type="OptionalPrice" description="Of the collar and the dynamic band"/>
        <field name="staticReferencePrice" id="5653" type="OptionalPrice"/>
    </sbe:message>
    <sbe:message name="ReferencePriceSet" id="43" sinceVersion="2" description="An operator, or a derivative's new anchor, set both reference prices">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="anchored" id="6710" type="uint8" sinceVersion="4" description="1 if trades no longer move them, until the next ProtectionSet"/>
    </sbe:message>
    <sbe:message name="CalendarSet" id="44" sinceVersion="2" description="The steps of a calendar from an instant on were replaced">
        <field name="calendar" id="5632" type="Name"/>
        <field name="fromTime" id="5633" type="OptionalTimeNs"/>
        <group name="steps" id="5634" dimensionType="groupSizeEncoding">
            <field name="stepTime" id="5635" type="TimeNs"/>
            <field name="randomEndSeconds" id="5631" type="OptionalSeconds"/>
            <field name="phase" id="625" type="TradingPhase"/>
        </group>
    </sbe:message>
    <sbe:message name="ScheduleSet" id="45" sinceVersion="2" description="An instrument follows a calendar, or none">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="calendar" id="5632" type="OptionalName"/>
    </sbe:message>
    <sbe:message name="StepOverridden" id="46" sinceVersion="2" description="An operator moved or skipped the next scheduled step">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="stepTime" id="5635" type="TimeNs" description="Its time in the calendar"/>
        <field name="movedTo" id="5637" type="OptionalTimeNs" description="Absent: it is skipped"/>
        <field name="phase" id="625" type="TradingPhase"/>
    </sbe:message>
    <sbe:message name="NextPhaseSet" id="47" sinceVersion="2" description="The next automatic phase change is different now">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="nextTime" id="5658" type="OptionalTimeNs" description="When the exchange changes the phase automatically; absent if it will not"/>
        <field name="latestTime" id="5659" type="OptionalTimeNs" description="The same with the maximum random delay"/>
        <field name="nextPhase" id="5660" type="TradingPhase" presence="optional"/>
        <field name="phaseReason" id="5661" type="PhaseReason" presence="optional"/>
    </sbe:message>
    <sbe:message name="AssetDefined" id="48" sinceVersion="2" description="No instrument has its id or its symbol">
        <field name="assetId" id="5806" type="Id"/>
        <field name="decimals" id="5804" type="uint8"/>
        <field name="symbol" id="55" type="Symbol"/>
    </sbe:message>
    <sbe:message name="ClearingSet" id="49" sinceVersion="2" description="Follows the InstrumentDefined of an instrument that is cleared">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="clearing" id="5805" type="clearingTerms"/>
        <group name="tiers" id="5799" dimensionType="groupSizeEncoding" description="Margin tiers of a derivative, ascending; the first is from 0">
            <field name="fromValue" id="5800" type="Amount"/>
            <field name="initialPpm" id="5801" type="Ppm"/>
            <field name="maintenancePpm" id="5802" type="Ppm"/>
        </group>
    </sbe:message>
    <sbe:message name="MarginTermsSet" id="140" sinceVersion="3" description="A derivative has new margin tiers, liquidation range and maximum price age">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="houseRangePpm" id="6000" type="OptionalPpm" description="As in clearingTerms"/>
        <field name="maxPriceAgeMs" id="6001" type="OptionalMillis" description="Age above which the latest index or given mark price is stale; absent: no check"/>
        <group name="tiers" id="5799" dimensionType="groupSizeEncoding" description="Margin tiers of a derivative, ascending; the first is from 0">
            <field name="fromValue" id="5800" type="Amount"/>
            <field name="initialPpm" id="5801" type="Ppm"/>
            <field name="maintenancePpm" id="5802" type="Ppm"/>
        </group>
    </sbe:message>
    <sbe:message name="PriceGuardSet" id="141" sinceVersion="3" description="The guard on the external prices of a derivative was set or removed">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="maxJump" id="6002" type="OptionalPercent"/>
    </sbe:message>
    <sbe:message name="LiquidationBudgetSet" id="142" sinceVersion="3" description="What the insurance fund may spend on the liquidation orders of a derivative in one UTC day">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
    </sbe:message>

    <sbe:message name="SettlementTermsSet" id="440" sinceVersion="4" description="A derivative's liquidation fee, funding terms and basis, when it is defined and after each change">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="liquidationFeePpm" id="6700" type="OptionalPpm" description="On the liquidated value. Absent where the insurance fund keeps the whole charge"/>
        <field name="fundingPeriodMs" id="6701" type="OptionalMillis" description="The time in which the whole premium is paid. Absent for a future, and where funding follows version 4 of the rules"/>
        <field name="fundingIntervalMs" id="6702" type="OptionalMillis" description="Between scheduled fundings; absent without a schedule"/>
        <field name="basisPpm" id="6703" type="OptionalPpm" description="What a future's anchor adds to each new index price; absent for none"/>
    </sbe:message>

    <!-- Topic ACCOUNTS -->
    <sbe:message name="ParticipantDefined" id="50">
        <field name="participantId" id="453" type="Id"/>
        <field name="roles" id="452" type="Roles"/>
        <field name="name" id="448" type="Name"/>
        <group name="represents" id="5050" dimensionType="groupSizeEncoding">
            <field name="participantId" id="453" type="Id"/>
        </group>
    </sbe:message>
    <sbe:message name="AccountDefined" id="51">
        <field name="accountId" id="1" type="Id"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="name" id="5051" type="Name"/>
    </sbe:message>
    <sbe:message name="SelfTradeDefaultSet" id="52" sinceVersion="1" description="The self-trade prevention of orders of this participant that state none">
        <field name="participantId" id="453" type="Id"/>
        <field name="selfTradePrevention" id="2964" type="SelfTradePrevention"/>
    </sbe:message>
    <sbe:message name="KeyRegistered" id="53" sinceVersion="1" description="A key is live; its participant needs a key from now on">
        <field name="keyId" id="5400" type="Id"/>
        <field name="participantId" id="453" type="OptionalId" description="Absent for a key that was revoked without being registered"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="owner" id="448" type="Name"/>
        <field name="client" id="5401" type="Name" description="Which client of the participant has the key"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
    </sbe:message>
    <sbe:message name="KeyRevoked" id="54" sinceVersion="1" description="A key was revoked permanently">
        <field name="keyId" id="5400" type="Id"/>
        <field name="participantId" id="453" type="OptionalId" description="Absent for a key that was revoked without being registered"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="owner" id="448" type="Name"/>
        <field name="client" id="5401" type="Name" description="Which client of the participant has the key"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
    </sbe:message>
    <sbe:message name="TokenRegistered" id="58" sinceVersion="2" description="An API token is valid at all gateways">
        <field name="created" id="5421" type="TimeNs" description="When the API token was created, by its creator's clock"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="owner" id="448" type="Name"/>
        <field name="sha256" id="5420" type="TokenHash"/>
        <field name="label" id="5422" type="Description"/>
    </sbe:message>
    <sbe:message name="TokenRevoked" id="59" sinceVersion="2" description="An API token was revoked permanently. One that was never registered has no roles">
        <field name="created" id="5421" type="TimeNs" description="When the API token was created, by its creator's clock"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="owner" id="448" type="Name"/>
        <field name="sha256" id="5420" type="TokenHash"/>
        <field name="label" id="5422" type="Description"/>
    </sbe:message>
    <sbe:message name="LoggedOut" id="150" sinceVersion="2" description="A login at the gateways has ended">
        <field name="logInId" id="5424" type="Count" description="The number in the cookie of a login"/>
        <field name="expires" id="5425" type="TimeNs" description="When the login would have expired"/>
        <field name="participantId" id="453" type="Id"/>
    </sbe:message>
    <sbe:message name="LimitChanged" id="55" sinceVersion="2" description="A limit was set; without value and permission, it was removed">
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="limitKind" id="5638" type="LimitKind"/>
        <field name="limitValue" id="5639" type="OptionalDecimal"/>
        <field name="permission" id="5640" type="Permission" presence="optional"/>
        <field name="dayStartHour" id="5641" type="OptionalHour"/>
    </sbe:message>
    <sbe:message name="TraderStatusChanged" id="56" sinceVersion="2" description="A participant, account or session was blocked, killed or released">
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="status" id="5651" type="TraderStatus"/>
    </sbe:message>
    <sbe:message name="FeeRatesSet" id="57" sinceVersion="2" description="A participant's own fee rates; an absent one is the instrument's">
        <field name="participantId" id="453" type="Id"/>
        <field name="makerFeePpm" id="5812" type="OptionalPpm"/>
        <field name="takerFeePpm" id="5813" type="OptionalPpm"/>
    </sbe:message>

    <!-- Topic SESSIONS -->
    <sbe:message name="SessionCreated" id="60">
        <field name="sessionId" id="5005" type="Id"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="name" id="49" type="Name"/>
    </sbe:message>
    <sbe:message name="SessionAttached" id="61" description="A session was established on a connection">
        <field name="connectionId" id="5120" type="Count"/>
        <field name="attachId" id="5001" type="Sequence"/>
        <field name="nextClientSeq" id="789" type="Sequence"/>
        <field name="nextReportSeq" id="5003" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="SessionDetached" id="62">
        <field name="connectionId" id="5120" type="Count"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="reason" id="5012" type="TerminationReason"/>
    </sbe:message>
    <sbe:message name="SequenceGap" id="63" description="Client messages are missing; reported once per gap">
        <field name="fromClientSeq" id="5010" type="Sequence"/>
        <field name="count" id="5011" type="Count"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="SequenceFilled" id="64" description="The client skipped sequence numbers">
        <field name="fromClientSeq" id="5010" type="Sequence"/>
        <field name="nextClientSeq" id="789" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="MessageRefused" id="65" description="A message was rejected before it reached a session's sequence">
        <field name="connectionId" id="5120" type="Count"/>
        <field name="clientSeq" id="34" type="OptionalSequence"/>
        <field name="sessionId" id="5005" type="OptionalId"/>
        <field name="refTemplateId" id="372" type="OptionalId"/>
        <field name="reason" id="5006" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="AttachRefused" id="66" description="Negotiate or Establish was rejected">
        <field name="connectionId" id="5120" type="Count"/>
        <field name="attachId" id="5001" type="OptionalSequence"/>
        <field name="sessionId" id="5005" type="OptionalId"/>
        <field name="reason" id="5006" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="CancelWindowStarted" id="67" description="A session lost its connection, or left it, under cancel-on-disconnect; attaching it again within the window saves its orders">
        <field name="cancelWindowNs" id="5007" type="Count" description="Length of the window in ns"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="CancelWindowEnded" id="68" description="Nobody attached the session within its window: its live orders are cancelled">
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="CancelWindowsRestarted" id="69" description="A new leadership term began: every running window restarts">
        <field name="count" id="5011" type="Count" description="Windows running"/>
    </sbe:message>
    <sbe:message name="SessionRemoved" id="160" sinceVersion="2" description="A session was removed, with its numbers and reports. Its name can be reused, with a new id">
        <field name="sessionId" id="5005" type="Id"/>
        <field name="participantId" id="453" type="Id"/>
    </sbe:message>
    <sbe:message name="ReportsCounted" id="161" sinceVersion="4" description="A session's last report follows from an event, and its next one does not. A history numbers the earlier reports from here">
        <field name="nextReportSeq" id="5003" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>

    <!-- Topic CONTROLS -->
    <sbe:message name="GenesisApplied" id="70">
        <field name="clusterId" id="5020" type="Hash64"/>
        <field name="maxOpenOrders" id="5021" type="Bound"/>
        <field name="maxFillsPerCommand" id="5022" type="Bound"/>
        <field name="maxAuctionOrders" id="5036" type="Bound"/>
        <field name="maxWorkPerStep" id="5023" type="Bound"/>
        <field name="ringBytesPerSession" id="5024" type="Bound"/>
        <field name="ringBytesTotal" id="5025" type="Bound"/>
        <field name="maxInstruments" id="5026" type="Id"/>
        <field name="maxParticipants" id="5027" type="Id"/>
        <field name="maxAccounts" id="5028" type="Id"/>
        <field name="maxSessions" id="5029" type="Id"/>
        <field name="maxConnections" id="5030" type="Id"/>
        <field name="shard" id="5031" type="Id"/>
        <field name="rulesVersion" id="5032" type="Id"/>
        <field name="clockMode" id="5033" type="ClockMode"/>
        <field name="operator" id="5034" type="Name"/>
    </sbe:message>
    <sbe:message name="CommandRejected" id="71" description="A sequenced message other than an order request was rejected, or one could not be understood">
        <field name="entityId" id="5061" type="OptionalId"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="refTemplateId" id="372" type="Id"/>
        <field name="reason" id="5006" type="RejectReason"/>
        <field name="badField" id="5231" type="OptionalName" sinceVersion="2" description="The field for which a command of schema version 2 was rejected"/>
        <field name="badFieldBound" id="5815" type="OptionalNumber" sinceVersion="2" description="In the unit of that field: its maximum, the tick size that it misses, or the tier that it must exceed"/>
    </sbe:message>
    <sbe:message name="HashReported" id="72" description="Answer to a HashRequest: the state before this event">
        <field name="marketHash" id="5062" type="Hash64"/>
        <field name="stateHash" id="5063" type="Hash64"/>
        <field name="eventSeq" id="5064" type="Count"/>
    </sbe:message>
    <sbe:message name="RulesUpgraded" id="73" sinceVersion="1" description="A newer version of the rules applies from this frame on">
        <field name="rulesVersion" id="5032" type="Id"/>
        <field name="previousRulesVersion" id="5206" type="Id"/>
    </sbe:message>
    <sbe:message name="SharesSet" id="74" sinceVersion="2" description="The reserve and quotas of the shared capacity limits">
        <field name="reservePercent" id="5642" type="Decimal"/>
        <field name="guaranteedPercent" id="5643" type="Decimal"/>
    </sbe:message>

    <!-- Topic BLOCKS -->
    <sbe:message name="BlockEnded" id="80" description="Every tenth firing of the timer">
        <field name="block" id="5130" type="Sequence" description="Number of the block, from 1"/>
        <field name="runningHash" id="5131" type="Hash64" description="Running hash before this event's frame"/>
    </sbe:message>
    <sbe:message name="NodeDiverged" id="81" description="More than half of the members state one hash of a block, and this member another">
        <field name="block" id="5130" type="Sequence" description="First block from which it is found to differ"/>
        <field name="hash" id="5131" type="Hash64" description="What the member states"/>
        <field name="majorityHash" id="5134" type="Hash64" description="What the majority states"/>
        <field name="memberId" id="5132" type="Member"/>
    </sbe:message>
    <sbe:message name="NodeAgreed" id="82" description="A member that differed agrees with the majority again">
        <field name="block" id="5130" type="Sequence" description="First block from which it agrees"/>
        <field name="hash" id="5131" type="Hash64"/>
        <field name="memberId" id="5132" type="Member"/>
    </sbe:message>
    <sbe:message name="BlockDisputed" id="83" description="No hash of an event block can reach a majority any more; not reported again until a later block has one">
        <field name="block" id="5130" type="Sequence"/>
        <field name="reported" id="5135" type="int32" description="Members that stated a hash"/>
        <field name="hashes" id="5136" type="int32" description="Different hashes that they stated"/>
        <field name="memberCount" id="5133" type="int32" description="Members of the cluster"/>
    </sbe:message>

    <!-- Topic MONEY -->
    <sbe:message name="TransferBooked" id="90" sinceVersion="2" description="Money moved from one ledger account to another">
        <field name="amount" id="5807" type="Amount" description="1 or more"/>
        <field name="fromBalance" id="5841" type="Amount" description="What the ledger account that paid has afterwards"/>
        <field name="toBalance" id="5842" type="Amount"/>
        <field name="causeId" id="5843" type="OptionalNumber" description="HOLD, RELEASE: the order. TRADE, FEE, REBATE, BUST: the trade. Else the command's reference, if any"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="fromAccountId" id="5844" type="OptionalId" description="With CASH and HOLD"/>
        <field name="toAccountId" id="5809" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Of the order, the trade, the settlement cycle or the POOL"/>
        <field name="fromLedger" id="5845" type="LedgerAccount"/>
        <field name="toLedger" id="5846" type="LedgerAccount"/>
        <field name="transferKind" id="5847" type="TransferKind"/>
    </sbe:message>
    <sbe:message name="PositionChanged" id="91" sinceVersion="2" description="A position after a change. A settlement cycle sets each settled value to the value at its mark price, without this event">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="int32" description="0 for the liquidation account"/>
        <field name="price" id="44" type="Price"/>
        <field name="tradeId" id="1003" type="OptionalOrderId" description="With TRADE and BUST"/>
        <field name="positionCause" id="5848" type="PositionCause"/>
        <field name="change" id="5849" type="WideQuantity" description="Negative for a sale"/>
        <field name="position" id="5828" type="WideQuantity"/>
        <field name="settledValue" id="5850" type="WideAmount" description="The value at the mark price less this is unsettled"/>
        <field name="cost" id="5831" type="WideAmount" description="The value at the mark price less this is the unrealised profit"/>
    </sbe:message>
    <sbe:message name="LossUnpaid" id="92" sinceVersion="2" description="A loser in a settlement cycle could not pay all that it owed">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="due" id="5851" type="WideAmount"/>
        <field name="paid" id="5852" type="Amount"/>
    </sbe:message>
    <sbe:message name="HaircutApplied" id="93" sinceVersion="2" description="A winner in a settlement cycle received less than it was due">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="due" id="5851" type="WideAmount"/>
        <field name="paid" id="5852" type="Amount"/>
    </sbe:message>
    <sbe:message name="RunSettled" id="94" sinceVersion="2" description="The losers of a settlement cycle have paid, and the winners were paid">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="positions" id="5853" type="Count" description="Accounts in the settlement cycle"/>
        <field name="losses" id="5854" type="WideAmount" description="What the losers owed"/>
        <field name="gains" id="5855" type="WideAmount" description="What the winners were due"/>
        <field name="collected" id="5856" type="Amount" description="From the losers"/>
        <field name="fromPool" id="5857" type="Amount"/>
        <field name="fromCommonPool" id="5858" type="Amount"/>
        <field name="paid" id="5852" type="Amount" description="To the winners"/>
        <field name="pool" id="5818" type="Amount" description="The insurance fund's balance afterwards"/>
    </sbe:message>
    <sbe:message name="ClosedOut" id="95" sinceVersion="2" description="A position's collateral was below its maintenance margin. The liquidation account takes it over at the mark price; under version 4 of the rules, possibly in part">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="position" id="5828" type="WideQuantity"/>
        <field name="cash" id="5859" type="Amount" description="After the cycle's settlement"/>
        <field name="backing" id="5860" type="WideAmount" description="The collateral: cash less unsettled losses and the maintenance margin of other positions. Under version 3 of the rules it goes to the insurance fund if positive; under version 4 it is at most the spare cash"/>
        <field name="maintenance" id="5835" type="WideAmount"/>
        <field name="closed" id="6011" type="WideQuantity" sinceVersion="3" description="The part of the position that the liquidation account takes, with the same sign"/>
        <field name="charge" id="6003" type="OptionalAmount" sinceVersion="3" description="What the account pays to the insurance fund"/>
        <field name="sessionId" id="5005" type="OptionalId" sinceVersion="3" description="Gets the LiquidationReport"/>
    </sbe:message>
    <sbe:message name="MarginCalled" id="96" sinceVersion="2" description="An account's available balance is negative after a settlement cycle: its counted orders that do not reduce are cancelled">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="available" id="5826" type="WideAmount"/>
        <field name="orders" id="5861" type="Count"/>
    </sbe:message>
    <sbe:message name="Deleveraged" id="192" sinceVersion="3" description="A position is closed against that of the liquidation account, in whole or in part. The two PositionChanged follow">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="markPrice" id="5816" type="Price"/>
        <field name="position" id="5828" type="WideQuantity" description="As it was before"/>
        <field name="closed" id="6011" type="WideQuantity" description="The part that it gives up, with the same sign"/>
        <field name="spare" id="6012" type="WideAmount" description="Its spare cash; the least per lot goes first"/>
        <field name="sessionId" id="5005" type="OptionalId" description="Gets the LiquidationReport"/>
    </sbe:message>
    <sbe:message name="LiquidationEnded" id="193" sinceVersion="3" description="The liquidation account has closed the position that it took in a settlement cycle">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price" description="The deleveraging price: the furthest that the charges pay for"/>
        <field name="position" id="5828" type="WideQuantity" description="What the liquidation account had"/>
        <field name="deleveraged" id="6013" type="WideQuantity" description="The part that its order left, with the same sign"/>
        <field name="charges" id="6014" type="Amount" description="What the liquidated accounts paid in this settlement cycle"/>
        <field name="spent" id="6015" type="Amount" description="Of the budget: what the liquidation account lost beyond the charges"/>
        <field name="spentToday" id="6009" type="Amount" description="Including this settlement cycle"/>
    </sbe:message>

    <sbe:message name="DebtChanged" id="490" sinceVersion="4" description="What an account owes to an insurance fund in one asset">
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Whose fund is owed; absent for the common fund"/>
        <field name="debt" id="6706" type="Amount" description="Afterwards"/>
        <field name="debtCause" id="6707" type="DebtCause"/>
    </sbe:message>

    <sbe:message name="PositionExpired" id="491" sinceVersion="4" description="Expiry or delisting ends a position at the final price. Its PositionChanged follows">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="position" id="5828" type="WideQuantity" description="As it was before"/>
        <field name="sessionId" id="5005" type="OptionalId" description="Gets the LiquidationReport"/>
    </sbe:message>
    <sbe:message name="ReferencesForgotten" id="194" sinceVersion="3" description="The capacity for payment references is used up: a repeat of one of these would be booked again">
        <field name="participantId" id="453" type="Id"/>
        <field name="firstReference" id="6016" type="Sequence"/>
        <field name="lastReference" id="6017" type="Sequence"/>
        <field name="lastUsed" id="6018" type="TimeNs" description="When the newest of them was booked"/>
    </sbe:message>

    <sbe:message name="ShardTransferSent" id="97" sinceVersion="2" description="Money left for another shard. It follows its TransferBooked">
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
    </sbe:message>

    <sbe:message name="ShardTransferTaken" id="98" sinceVersion="2" description="A transfer of another shard was booked, or will go back. It follows its TransferBooked, if any">
        <field name="assetId" id="5806" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="fromShard" id="5951" type="ShardNumber"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus"/>
        <field name="accountId" id="1" type="OptionalId" sinceVersion="3" description="The account that paid, if it is known and differs from toAccountId"/>
    </sbe:message>

    <sbe:message name="ShardTransferEnded" id="99" sinceVersion="2" description="A transfer to another shard has arrived, or came back. It follows its TransferBooked, if any">
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus"/>
    </sbe:message>

    <sbe:message name="ShardLinked" id="190" sinceVersion="2" description="Money may move to and from another shard">
        <field name="otherShard" id="5952" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
    </sbe:message>

    <sbe:message name="ShardTransfersReset" id="191" sinceVersion="2" description="The totals of transfers from one shard to another restart">
        <field name="fromShard" id="5951" type="ShardNumber"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
        <field name="endedNumber" id="5961" type="Count" description="The transfers continue after this one"/>
    </sbe:message>
    <sbe:message name="MoneyHoldChanged" id="390" sinceVersion="3" description="A restored shard holds its money, or has released it. The hold occurs under all versions of the rules">
        <field name="held" id="6442" type="uint8"/>
    </sbe:message>
    <sbe:message name="ShardDifferenceChanged" id="391" sinceVersion="3" description="What remains to be booked of lost transfers. It precedes the TransferBooked, if any">
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Absent if it is unknown"/>
        <field name="differenceId" id="6443" type="Sequence"/>
        <field name="ownerName" id="5958" type="Name" description="Of the account, or the label of a reset"/>
        <field name="excess" id="6444" type="WideAmount" description="What the account still owes; negative for what it is owed"/>
    </sbe:message>
    <sbe:message name="FrameJoiningSet" id="270" sinceVersion="3" description="Whether later frames may be joined">
        <field name="joining" id="6209" type="FrameJoining"/>
    </sbe:message>
  <sbe:message name="InstrumentAmended" id="340" sinceVersion="3" description="An instrument has these terms and this symbol from now on">
    <field name="instrumentId" id="48" type="Id"/>
    <field name="tickSize" id="969" type="Price"/>
    <field name="lotSize" id="561" type="Quantity"/>
    <field name="minQty" id="562" type="Quantity"/>
    <field name="maxQty" id="1140" type="Quantity"/>
    <field name="makerFeePpm" id="5812" type="OptionalPpm" description="Absent unless it is cleared"/>
    <field name="takerFeePpm" id="5813" type="OptionalPpm"/>
    <field name="markPrice" id="5816" type="OptionalPrice" description="A derivative's mark price on the new tick, like the next three"/>
    <field name="indexPrice" id="5817" type="OptionalPrice"/>
    <field name="anchorPrice" id="6004" type="OptionalPrice"/>
    <field name="heldPrice" id="6006" type="OptionalPrice"/>
    <field name="symbol" id="55" type="Symbol"/>
    <field name="previousSymbol" id="6313" type="Symbol"/>
    <field name="description" id="107" type="Description"/>
  </sbe:message>
  <sbe:message name="InstrumentDelisted" id="341" sinceVersion="3" description="An instrument was removed, with its risk limits. Its symbol can be reused, with a new id">
    <field name="instrumentId" id="48" type="Id"/>
    <field name="symbol" id="55" type="Symbol"/>
  </sbe:message>
  <sbe:message name="ParticipantChanged" id="350" sinceVersion="3" description="A participant has these roles, and represents these participants, from now on">
    <field name="participantId" id="453" type="Id"/>
    <field name="roles" id="452" type="Roles"/>
    <field name="name" id="448" type="Name"/>
    <group name="represents" id="5050" dimensionType="groupSizeEncoding">
      <field name="participantId" id="453" type="Id"/>
    </group>
  </sbe:message>
  <sbe:message name="ParticipantClosed" id="351" sinceVersion="3" description="A participant was removed, with its limits, blocks, freeze, fee rates, keys and API tokens. Its name can be reused, with a new id">
    <field name="participantId" id="453" type="Id"/>
    <field name="name" id="448" type="Name"/>
  </sbe:message>
  <sbe:message name="AccountClosed" id="352" sinceVersion="3" description="An account was removed, with its limits, block and freeze. Its name can be reused, with a new id">
    <field name="accountId" id="1" type="Id"/>
    <field name="participantId" id="453" type="Id"/>
  </sbe:message>
  <sbe:message name="FreezeChanged" id="353" sinceVersion="3" description="The money of a participant or an account was frozen or released">
    <field name="participantId" id="453" type="Id"/>
    <field name="accountId" id="1" type="OptionalId"/>
    <field name="frozen" id="6314" type="uint8"/>
  </sbe:message>
  <sbe:message name="CapacitySet" id="370" sinceVersion="3" description="A capacity limit was changed">
    <field name="capacity" id="6303" type="Count"/>
    <field name="previousCapacity" id="6315" type="Count"/>
    <field name="capacityKind" id="6302" type="CapacityKind"/>
  </sbe:message>
    <sbe:message name="ExchangeRestored" id="371" sinceVersion="3" description="The exchange was restored from a backup, and has lost whatever followed the previous event. Occurs under all versions of the rules">
        <field name="generation" id="6400" type="Count" description="Names the history from here on. It always rises, and is normally the time in ms since the epoch"/>
        <field name="previousGeneration" id="6401" type="Count" description="0 at the first restore"/>
        <field name="firstId" id="6402" type="Count" description="The next order id and the next trade id"/>
    </sbe:message>
  <sbe:message name="ClockReset" id="372" sinceVersion="3" description="An operator set engine time back. Its whole transaction has the new time">
    <field name="newTime" id="6421" type="TimeNs"/>
    <field name="previousTime" id="6422" type="TimeNs"/>
  </sbe:message>

    <sbe:message name="SiteStateChanged" id="570" sinceVersion="4" description="This cluster is closed after a restore, is opening, has opened or was retired. Occurs under all versions of the rules">
        <field name="takeoverId" id="6800" type="Count" description="Of the latest takeover in this history, 0 for none. With RETIRED, of the one that retires it"/>
        <field name="restoredSeq" id="6801" type="Count" description="With CLOSED and RETIRED, the last event that the new site has restored; else 0"/>
        <field name="siteState" id="6802" type="SiteState"/>
    </sbe:message>
    <sbe:message name="CurrentPriceSet" id="640" sinceVersion="4" description="A bust, an operator's reference price or the edge of a price band replaced the last trade price for auctions and stops, until the next trade">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="OptionalPrice" description="Absent if no price holds"/>
        <field name="traded" id="6910" type="uint8" description="1 if it is the price of a trade, and so triggers stops"/>
    </sbe:message>
    <sbe:message name="MmpSet" id="650" sinceVersion="4" description="A market maker protection was set; without a limit, it was removed">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The protection of this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="The protection of this group. With neither, that of the whole account"/>
        <field name="quantityLimit" id="6901" type="OptionalDecimal"/>
        <field name="netLimit" id="6902" type="OptionalDecimal"/>
        <field name="windowMs" id="6903" type="OptionalMillis"/>
        <field name="freezeMs" id="6904" type="OptionalMillis"/>
    </sbe:message>
    <sbe:message name="MmpGroupSet" id="651" sinceVersion="4" description="An instrument joined a group of market maker protection; without a group, it left its own">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="mmpGroup" id="6900" type="OptionalName"/>
    </sbe:message>
    <sbe:message name="MmpTriggered" id="652" sinceVersion="4" description="An account reached a limit of its market maker protection. The cancels follow">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The protection of this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="The protection of this group. With neither, that of the whole account"/>
        <field name="boughtQty" id="6905" type="Decimal" description="In the window, rounded down"/>
        <field name="soldQty" id="6906" type="Decimal"/>
        <field name="frozenUntil" id="6907" type="OptionalTimeNs" description="The end of the freeze. Absent if only a reset ends it"/>
        <field name="mmpLimit" id="6908" type="MmpLimit"/>
        <field name="sessionId" id="5005" type="Id" description="Of the order whose fill reached the limit"/>
    </sbe:message>
    <sbe:message name="MmpReset" id="653" sinceVersion="4" description="Market maker protections of an account were reset">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Only the protections that cover this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="Only the protection of this group"/>
    </sbe:message>
    <sbe:message name="CalendarZoneSet" id="740" sinceVersion="4" description="The time zone of a calendar, which lasts while that calendar has steps">
        <field name="calendar" id="5632" type="Name"/>
        <field name="zone" id="6920" type="Description" description="Its name in the IANA database, or an offset; empty for none"/>
    </sbe:message>
</sbe:messageSchema>
