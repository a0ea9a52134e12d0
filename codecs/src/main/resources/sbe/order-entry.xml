<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="org.tallystick.codecs.entry" id="710" version="4" semanticVersion="0.5"
                   description="Order entry: what clients send and receive" byteOrder="littleEndian">
    <!-- A field's name ends in an underscore if generated C or C# would not compile without it. All other languages and the tools drop the underscore:
         see "Generating codecs" in docs/reference/protocol.md. -->
    <xi:include href="common-types.xml"/>
    <types>
        <composite name="messageHeader" description="Standard SBE header in front of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="commandHeader" description="First field of every sequenced message from client to exchange">
            <type name="token" primitiveType="int64" description="Random token of the attachment"/>
            <type name="clientSeq" primitiveType="int64" description="The session's sequence number (FIX 34), from 1, rising by one, never reset"/>
            <type name="transactTime" primitiveType="int64" presence="optional" description="Time of the command (FIX 60), ns since the epoch; in clock mode FLOW it becomes engine time"/>
            <type name="sessionId" primitiveType="int32" description="Session id from the NegotiationResponse"/>
        </composite>
        <composite name="reportHeader" description="First field of every sequenced message from exchange to client">
            <type name="reportSeq" primitiveType="int64" description="The session's report number (FIX 34), from 1, rising by one, never reset"/>
            <type name="clientSeq" primitiveType="int64" presence="optional" description="clientSeq of the command of this session that caused the report; absent if another session or the timer did"/>
            <type name="logPosition" primitiveType="int64" description="Log position of the cause"/>
            <type name="transactTime" primitiveType="int64" description="Engine time of the cause (FIX 60), ns since the epoch"/>
            <type name="sessionId" primitiveType="int32" description="Session number"/>
        </composite>
        <composite name="listCursor" description="Where a list continues: all 0 for the first page, then as in the last ListEnd">
            <ref name="fromId" type="Count" description="Next instrument, participant, account, alert or session"/>
            <ref name="fromOrderId" type="Count" description="Orders of that session below this id were listed"/>
            <ref name="seekOrderId" type="Count" description="Order at which the search for that place continues"/>
            <ref name="endId" type="Count" description="Orders and alerts from this id on came after the first page"/>
        </composite>
        <composite name="orderEntry" description="A new order with all its attributes; absent ones are null">
            <ref name="clOrdId" type="ClOrdId"/>
            <ref name="price" type="OptionalPrice" description="Limit, also of a pegged order; worst price of a market order"/>
            <ref name="orderQty" type="Quantity"/>
            <ref name="stopPx" type="OptionalPrice"/>
            <ref name="displayQty" type="OptionalQuantity"/>
            <ref name="expireTime" type="OptionalTimeNs"/>
            <ref name="minQty" type="OptionalQuantity"/>
            <ref name="trailOffset" type="OptionalOffset"/>
            <ref name="pegOffset" type="OptionalOffset" description="Ticks to add to the price that it follows; for a limit-if-touched order, to stopPx"/>
            <ref name="selfTradeGroup" type="OptionalId"/>
            <ref name="instrumentId" type="Id"/>
            <ref name="side" type="Side"/>
            <ref name="ordType" type="OrdType"/>
            <ref name="timeInForce" type="TimeInForce"/>
            <ref name="flags" type="OrderFlags"/>
            <ref name="trailUnit" type="TrailUnit" description="May be null"/>
            <ref name="pegType" type="PegType" description="May be null"/>
            <ref name="selfTradePrevention" type="SelfTradePrevention" description="May be null: the default of the participant"/>
            <ref name="clOrdText" type="ClOrdText"/>
        </composite>
        <enum name="RowKind" encodingType="uint8" description="The command that a row stands for">
            <validValue name="BUY" description="NewOrderSingle with a limit">1</validValue>
            <validValue name="SELL" description="NewOrderSingle with a limit">2</validValue>
            <validValue name="CANCEL" description="OrderCancelRequest">3</validValue>
            <validValue name="REPLACE" description="OrderCancelReplaceRequest that keeps the client order id">4</validValue>
            <validValue name="REDUCE" description="OrderReduceRequest">5</validValue>
        </enum>
        <set name="RowOptions" encodingType="uint8" description="Bits 0 to 4 are for BUY and SELL, which are DAY orders without one of the first three. Bits 5 and 6 have two meanings: mmp and keepOnDisconnect for BUY and SELL, byOrderId and totalQuantity for the other kinds">
            <choice name="goodTillCancel">0</choice>
            <choice name="immediateOrCancel">1</choice>
            <choice name="fillOrKill">2</choice>
            <choice name="postOnly">3</choice>
            <choice name="shortSale">4</choice>
            <choice name="byOrderId" description="CANCEL, REPLACE and REDUCE: the id is the exchange's order id. BUY and SELL, in rows of version 4: mmp, as in OrderFlags">5</choice>
            <choice name="totalQuantity" description="REPLACE: the quantity means TOTAL, not OPEN. BUY and SELL, in rows of version 4: keepOnDisconnect, as in OrderFlags">6</choice>
            <choice name="changeRequest" description="The command is an OrderChangeRequest of this kind">7</choice>
        </set>
    </types>

    <!-- Session layer (after FIXP): not sequenced. -->
    <sbe:message name="Negotiate" id="1" description="Client: names a session, created on first use, and asks to attach it to this connection (FIXP Negotiate)">
        <field name="attachId" id="5001" type="Sequence" description="Rises with every attachment that a client makes; repeating one is harmless"/>
        <field name="token" id="5002" type="Hash64" description="Random token that all messages of this attachment carry"/>
        <field name="participant" id="448" type="Name" description="Name of the participant (FIX 448)"/>
        <field name="session" id="49" type="Name" description="Name of the session, chosen by the participant (FIX 49)"/>
    </sbe:message>
    <sbe:message name="NegotiationResponse" id="2" description="Exchange: the session is known by this number (FIXP NegotiationResponse)">
        <field name="attachId" id="5001" type="Sequence"/>
        <field name="nextClientSeq" id="789" type="Sequence" description="Next clientSeq that will be applied (FIX 789)"/>
        <field name="nextReportSeq" id="5003" type="Sequence" description="Next reportSeq that will be assigned"/>
        <field name="oldestReportSeq" id="5004" type="Sequence" description="Oldest report still held; nextReportSeq where none is"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="clusterId" id="6810" type="Hash64" sinceVersion="4" description="Absent, with the next two, unless the site has taken over or is retired"/>
        <field name="takeoverId" id="6811" type="Count" sinceVersion="4" description="Of the latest takeover in this history, 0 for none"/>
        <field name="retired" id="6812" type="uint8" sinceVersion="4" description="1 if another site has taken over"/>
        <group name="restores" id="6404" dimensionType="groupSizeEncoding" sinceVersion="3" description="The last 32 restores from a backup, the oldest first. Absent if there was none">
            <field name="generation" id="6400" type="Count"/>
            <field name="restoreSeq" id="6403" type="Count" description="The number of its ExchangeRestored"/>
        </group>
    </sbe:message>
    <sbe:message name="NegotiationReject" id="3" description="Exchange: the Negotiate was rejected (FIXP NegotiationReject)">
        <field name="attachId" id="5001" type="Sequence"/>
        <field name="reason" id="5006" type="RejectReason"/>
        <field name="lastAttachId" id="6460" type="OptionalSequence" sinceVersion="3" description="With STALE_ATTACH_ID: the highest attach id of the session"/>
    </sbe:message>
    <sbe:message name="Establish" id="4" description="Client: attach the session to this connection; supersedes an older attachment (FIXP Establish)">
        <field name="attachId" id="5001" type="Sequence"/>
        <field name="token" id="5002" type="Hash64"/>
        <field name="nextReportSeq" id="5003" type="Sequence" description="The report that the client wants next"/>
        <field name="cancelWindowNs" id="5007" type="Count" description="Cancel-on-disconnect window in ns, 0 to 1 h"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="cancelOnDisconnect" id="5008" type="CancelOnDisconnect"/>
    </sbe:message>
    <sbe:message name="EstablishmentAck" id="5" description="Exchange: established (FIXP EstablishmentAck)">
        <field name="attachId" id="5001" type="Sequence"/>
        <field name="nextClientSeq" id="789" type="Sequence"/>
        <field name="nextReportSeq" id="5003" type="Sequence"/>
        <field name="oldestReportSeq" id="5004" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="maxBundleCount" id="5600" type="uint8" presence="optional" sinceVersion="2" description="Maximum number of messages in a Bundle; absent if the exchange accepts none"/>
        <field name="maxRowCount" id="6200" type="uint8" presence="optional" sinceVersion="3" description="Maximum number of rows in a CommandRows; absent if the exchange accepts none"/>
    </sbe:message>
    <sbe:message name="EstablishmentReject" id="6" description="Exchange: the Establish was rejected (FIXP EstablishmentReject)">
        <field name="attachId" id="5001" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="reason" id="5006" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="Sequence" id="7" description="Both: the next number the sender will use (FIXP Sequence). The exchange answers with what is missing">
        <field name="token" id="5002" type="Hash64" description="0 from the exchange"/>
        <field name="nextSeq" id="5009" type="Sequence" description="Client: next clientSeq it will send. Exchange: next reportSeq it will assign"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="NotApplied" id="8" description="Exchange: these client messages have not arrived, and no later one is applied before them (FIXP NotApplied)">
        <field name="fromClientSeq" id="5010" type="Sequence"/>
        <field name="count" id="5011" type="Count"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="AlreadyApplied" id="9" description="Exchange: a message with this clientSeq was applied before; it was not applied again">
        <field name="clientSeq" id="34" type="Sequence"/>
        <field name="nextClientSeq" id="789" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="SequenceFill" id="10" description="Client: skips its numbers from nextClientSeq up to, but not including, newNextClientSeq (FIX SequenceReset-GapFill)">
        <field name="token" id="5002" type="Hash64"/>
        <field name="newNextClientSeq" id="36" type="Sequence" description="(FIX 36)"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="RetransmitRequest" id="11" description="Client: resend all reports from this one on (FIXP RetransmitRequest)">
        <field name="token" id="5002" type="Hash64"/>
        <field name="fromReportSeq" id="7" type="Sequence" description="(FIX 7)"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="Retransmission" id="12" description="Exchange: the reports from this one on follow (FIXP Retransmission)">
        <field name="fromReportSeq" id="7" type="Sequence"/>
        <field name="count" id="5011" type="Count"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="RetransmitReject" id="13" description="Exchange: those reports are not available (FIXP RetransmitReject)">
        <field name="fromReportSeq" id="7" type="Sequence"/>
        <field name="oldestReportSeq" id="5004" type="Sequence"/>
        <field name="nextReportSeq" id="5003" type="Sequence"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="reason" id="5006" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="Terminate" id="14" description="Both: the attachment to this connection ends; the session and its numbers stay (FIXP Terminate)">
        <field name="token" id="5002" type="Hash64" description="0 from the exchange"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="reason" id="5012" type="TerminationReason"/>
    </sbe:message>
    <sbe:message name="MessageReject" id="15" description="Exchange: a message was rejected before it reached a session's sequence; it consumed no number">
        <field name="clientSeq" id="34" type="OptionalSequence"/>
        <field name="sessionId" id="5005" type="OptionalId"/>
        <field name="refTemplateId" id="372" type="OptionalId" description="Template of the rejected message (FIX 372), absent if it could not be read"/>
        <field name="reason" id="5006" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="Genesis" id="16" description="First client: the first command of a log. Fixes what never changes, and the participant that operates the exchange. Not sequenced: there is no session yet">
        <field name="clusterId" id="5020" type="Hash64" description="Random id of this cluster, not 0"/>
        <field name="transactTime" id="60" type="OptionalTimeNs" description="Required in clock mode FLOW"/>
        <field name="maxOpenOrders" id="5021" type="Bound"/>
        <field name="maxFillsPerCommand" id="5022" type="Bound"/>
        <field name="maxAuctionOrders" id="5036" type="Bound" description="Orders resting in an instrument's book in a call phase, which also limits the trades of an uncross"/>
        <field name="maxWorkPerStep" id="5023" type="Bound" description="Orders that a long-running job handles in one step"/>
        <field name="ringBytesPerSession" id="5024" type="Bound"/>
        <field name="ringBytesTotal" id="5025" type="Bound"/>
        <field name="maxInstruments" id="5026" type="Id"/>
        <field name="maxParticipants" id="5027" type="Id"/>
        <field name="maxAccounts" id="5028" type="Id"/>
        <field name="maxSessions" id="5029" type="Id"/>
        <field name="maxConnections" id="5030" type="Id"/>
        <field name="shard" id="5031" type="Id" description="0 to 4095: the high bits of all ids that this cluster assigns"/>
        <field name="rulesVersion" id="5032" type="Id"/>
        <field name="clockMode" id="5033" type="ClockMode"/>
        <field name="operator" id="5034" type="Name" description="Participant 1: roles operator and trader"/>
    </sbe:message>
    <sbe:message name="GenesisAck" id="17" description="Exchange: the genesis was applied">
        <field name="clusterId" id="5020" type="Hash64"/>
        <field name="logPosition" id="5035" type="LogPosition"/>
    </sbe:message>
    <sbe:message name="BlockHash" id="18" description="Node: its hash at the end of an event block. Not sequenced: it comes from a node, not from a session">
        <field name="block" id="5130" type="Sequence" description="Number of the block"/>
        <field name="hash" id="5131" type="Hash64" description="Running hash as in the node's own BlockEnded"/>
        <field name="memberId" id="5132" type="Member" description="The node, whose connection has the principal tallystick-node-(memberId)"/>
        <field name="memberCount" id="5133" type="int32" description="Members of the cluster, 1 to 31"/>
    </sbe:message>
    <sbe:message name="RulesUpgrade" id="19" sinceVersion="1" description="Both: an operator requests a newer version of the rules; the exchange answers with the same message, or with MessageReject. Not sequenced, so that older releases reject it identically">
        <field name="rulesVersion" id="5032" type="Id"/>
    </sbe:message>

    <!-- Orders: sequenced. -->
    <sbe:message name="NewOrderSingle" id="20" description="A new order (FIX D)" semanticType="D">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id" description="Account (FIX 1)"/>
        <field name="clOrdId" id="11" type="ClOrdId"/>
        <field name="price" id="44" type="OptionalPrice" description="Limit (FIX 44)"/>
        <field name="orderQty" id="38" type="Quantity" description="(FIX 38)"/>
        <field name="stopPx" id="99" type="OptionalPrice" description="(FIX 99)"/>
        <field name="displayQty" id="1138" type="OptionalQuantity" description="(FIX 1138)"/>
        <field name="expireTime" id="126" type="OptionalTimeNs" description="(FIX 126)"/>
        <field name="instrumentId" id="48" type="Id" description="(FIX 48)"/>
        <field name="side" id="54" type="Side"/>
        <field name="ordType" id="40" type="OrdType"/>
        <field name="timeInForce" id="59" type="TimeInForce"/>
        <field name="flags" id="18" type="OrderFlags"/>
    </sbe:message>
    <sbe:message name="OrderCancelRequest" id="21" description="Cancel an order, named by origClOrdId or else by orderId (FIX F)" semanticType="F">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId" description="(FIX 41)"/>
        <field name="orderId" id="37" type="OptionalOrderId" description="(FIX 37)"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="OrderCancelReplaceRequest" id="22" description="Change an order's price, quantity or client order id (FIX G)" semanticType="G">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId"/>
        <field name="orderId" id="37" type="OptionalOrderId"/>
        <field name="clOrdId" id="11" type="OptionalClOrdId" description="New client order id; absent: unchanged"/>
        <field name="price" id="44" type="OptionalPrice" description="New price; absent: unchanged"/>
        <field name="orderQty" id="38" type="OptionalQuantity" description="New quantity, as quantityMeaning says; absent: unchanged"/>
        <field name="assumedCumQty" id="14" type="OptionalQuantity" description="With OPEN: the filled quantity the client assumes (FIX 14)"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="quantityMeaning" id="5040" type="QuantityMeaning"/>
    </sbe:message>
    <sbe:message name="OrderReduceRequest" id="23" description="Take a quantity off an order, which keeps its priority">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId"/>
        <field name="orderId" id="37" type="OptionalOrderId"/>
        <field name="reduceQty" id="5041" type="Quantity"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="OrderMassCancelRequest" id="24" description="Cancel all live orders of an account that match (FIX q)" semanticType="q">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="massCancelId" id="11" type="OptionalClOrdId" description="Echoed in the report"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Absent: all instruments"/>
        <field name="side" id="54" type="Side" presence="optional" description="Null: both sides"/>
    </sbe:message>
    <sbe:message name="OrderStatusRequest" id="25" description="Ask for the state of a live order (FIX H)" semanticType="H">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId"/>
        <field name="orderId" id="37" type="OptionalOrderId"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="NewOrderExtended" id="26" sinceVersion="1" description="A new order with attributes that NewOrderSingle lacks (FIX D)">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="order" id="5210" type="orderEntry"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="NewOrderPair" id="27" sinceVersion="1" description="Two orders of which one cancels the other (FIX E, 1385=1)">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="first" id="5211" type="orderEntry"/>
        <field name="second" id="5212" type="orderEntry"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="NewOrderBracket" id="28" sinceVersion="1" description="An order whose fills activate a pair that closes the position (FIX E, 1385=2)">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="parent" id="5213" type="orderEntry" description="The entry order"/>
        <field name="takeProfit" id="5214" type="orderEntry"/>
        <field name="stopLoss" id="5215" type="orderEntry"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderChangeRequest" id="29" sinceVersion="1" description="Cancel, replace, reduce or status, with text ids or a new stop price. Fields that the kind does not use are ignored">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId"/>
        <field name="orderId" id="37" type="OptionalOrderId"/>
        <field name="clOrdId" id="11" type="OptionalClOrdId" description="Replace: new client order id"/>
        <field name="price" id="44" type="OptionalPrice" description="Replace: new limit"/>
        <field name="stopPx" id="99" type="OptionalPrice" description="Replace: new stop price"/>
        <field name="orderQty" id="38" type="OptionalQuantity" description="Replace: new quantity. Reduce: quantity to take off"/>
        <field name="assumedCumQty" id="14" type="OptionalQuantity"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="kind" id="434" type="ChangeKind"/>
        <field name="quantityMeaning" id="5040" type="QuantityMeaning"/>
        <field name="origClOrdText" id="5202" type="ClOrdText" description="Names the order where origClOrdId is absent"/>
        <field name="clOrdText" id="5201" type="ClOrdText" description="Replace: new text id"/>
    </sbe:message>

    <!-- Lists and alerts: sequenced. -->
    <sbe:message name="ListRequest" id="30" sinceVersion="1" description="Ask for one page of reference data (compare FIX x), of live orders (FIX AF) or of alerts. It needs no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="cursor" id="5400" type="listCursor"/>
        <field name="accountId" id="1" type="OptionalId" description="Only orders or alerts of this account"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Only orders or alerts of this instrument"/>
        <field name="list" id="5401" type="ListKind"/>
    </sbe:message>
    <sbe:message name="NewAlert" id="31" sinceVersion="1" description="Ask for one report and one event when an instrument trades at or beyond a price">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="price" id="44" type="Price"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="condition" id="1109" type="PriceCondition"/>
        <field name="note" id="58" type="Description" description="(FIX 58), may be empty"/>
    </sbe:message>
    <sbe:message name="AlertCancelRequest" id="32" sinceVersion="1" description="Cancel an alert">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="OptionalId" description="Absent: any account of the participant"/>
        <field name="alertId" id="5402" type="Sequence"/>
    </sbe:message>
    <sbe:message name="RequestKey" id="33" sinceVersion="1" description="Never sent alone: it follows a sequenced message in the same transport message, and makes it idempotent across all sessions of the participant">
        <field name="keyHigh" id="5403" type="Hash64" description="Any 64 bits"/>
        <field name="keyLow" id="5404" type="Hash64" description="Any 64 bits"/>
        <field name="bodyHash" id="5405" type="Hash64" description="Any 64 bits that distinguish a retry from a different request with this key"/>
    </sbe:message>

    <!-- Mass actions: sequenced. -->
    <sbe:message name="MassQuote" id="34" sinceVersion="2" description="Replace the quote of an account in each of up to 25 instruments (FIX i). MassQuoteReport answers">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="quoteId" id="117" type="ClOrdId" description="Client order id of the first bid. Its ask has the next id, the second bid the one after that, and so on"/>
        <field name="flags" id="18" type="OrderFlags" description="Of all sides; shortSale goes to the asks only"/>
        <group name="quotes" id="5620" dimensionType="groupSizeEncoding">
            <field name="instrumentId" id="48" type="Id"/>
            <field name="bidPx" id="132" type="OptionalPrice"/>
            <field name="bidQty" id="134" type="OptionalQuantity" description="Absent or 0: no bid"/>
            <field name="askPx" id="133" type="OptionalPrice"/>
            <field name="askQty" id="135" type="OptionalQuantity" description="Absent or 0: no ask"/>
        </group>
    </sbe:message>
    <sbe:message name="MassCancelRequest" id="35" sinceVersion="2" description="Cancel the live orders that meet all stated conditions (FIX q). MassCancelReport answers">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="massCancelId" id="11" type="OptionalClOrdId" description="Echoed in the report"/>
        <field name="participantId" id="453" type="OptionalId" description="Absent: the owner of the account or session, else the sender's participant. Only an operator may name another"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId" description="The session that entered the orders"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
        <field name="allParticipants" id="5622" type="uint8" description="1: where no participant, account or session is stated, the orders of all participants. For operators"/>
        <field name="idKind" id="5623" type="OrderIdKind" presence="optional" description="Null: there is no list of ids. CL_ORD_ID needs an account"/>
        <group name="ids" id="5624" dimensionType="groupSizeEncoding">
            <field name="listedId" id="5625" type="ClOrdId"/>
        </group>
    </sbe:message>

    <!-- Numbers of a gateway: the sequence numbers of another protocol, kept with the session. -->
    <sbe:message name="SessionNote" id="36" sinceVersion="2" description="Take numbers for messages that a gateway makes itself. NoteReport answers. From the first note on, the session's reports have a ReportNumber. It needs no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="mark" id="5900" type="OptionalSequence" description="A number for the session to keep; absent: it keeps the last"/>
        <field name="numbers" id="5901" type="int32" description="How many numbers the note takes, 0 to 1,000,000"/>
        <field name="restart" id="141" type="uint8" description="1: the numbers restart, with 1 for this note (FIX 141)"/>
        <group name="parts" id="5902" dimensionType="groupSizeEncoding" description="A text that the report repeats">
            <field name="part" id="5903" type="NotePart"/>
        </group>
    </sbe:message>
    <sbe:message name="SessionMemo" id="38" sinceVersion="3" description="Store or read a text that the session keeps for its gateway. MemoReport answers. It needs an earlier SessionNote, and no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="carryFrom" id="6500" type="OptionalSequence" description="Also restart the numbers: the memo takes 1, and the numbers from this one on follow it. NoteReport answers instead"/>
        <field name="memoSlot" id="6501" type="int32" description="0 to 4,095. Storing in any but 0 needs the role trade"/>
        <group name="parts" id="5902" dimensionType="groupSizeEncoding" description="The new text; none to read the stored one">
            <field name="part" id="5903" type="NotePart"/>
        </group>
    </sbe:message>
    <sbe:message name="RequestNumber" id="37" sinceVersion="2" description="Never sent alone: it follows a sequenced message in the same transport message, and names the request of a gateway's client that caused it">
        <field name="requestNumber_" id="45" type="Count" description="The session keeps the last (FIX 45)"/>
        <field name="requestKind" id="372" type="uint8" description="Any value (compare FIX 372)"/>
        <field name="requestText" id="5201" type="ClOrdText" description="Any bytes"/>
    </sbe:message>
    <!-- Administration: sequenced, role operator. -->
    <sbe:message name="ParticipantDefinition" id="40" description="Define a participant">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id" description="Chosen by the operator, from 1 to the capacity limit"/>
        <field name="name" id="448" type="Name"/>
        <field name="roles" id="452" type="Roles"/>
        <group name="represents" id="5050" dimensionType="groupSizeEncoding" description="With role gateway: the participants whose sessions it may attach">
            <field name="participantId" id="453" type="Id"/>
        </group>
    </sbe:message>
    <sbe:message name="AccountDefinition" id="41" description="Define an account of a participant">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id" description="Chosen by the operator, from 1 to the capacity limit"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="name" id="5051" type="Name" description="Unique among the participant's accounts; may be empty once: the anonymous account"/>
    </sbe:message>
    <sbe:message name="InstrumentDefinition" id="42" description="Define an instrument (compare FIX d); it begins CLOSED" semanticType="d">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id" description="Chosen by the operator, from 1 to the capacity limit"/>
        <field name="tickSize" id="969" type="Price" description="(FIX 969)"/>
        <field name="lotSize" id="561" type="Quantity" description="(FIX 561)"/>
        <field name="minQty" id="562" type="Quantity" description="Minimum order quantity (FIX 562)"/>
        <field name="maxQty" id="1140" type="Quantity" description="Maximum order quantity (FIX 1140)"/>
        <field name="priceDecimals" id="5052" type="uint8" description="0 to 18"/>
        <field name="qtyDecimals" id="5053" type="uint8" description="0 to 18"/>
        <field name="kind" id="167" type="InstrumentKind"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="description" id="107" type="Description" description="(FIX 107), may be empty"/>
    </sbe:message>
    <sbe:message name="TradingPhaseRequest" id="43" description="Set the trading phase of an instrument (compare FIX f)">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="phase" id="625" type="TradingPhase"/>
    </sbe:message>
    <sbe:message name="UncrossRequest" id="44" description="Uncross an instrument's book">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="OptionalPrice" description="Auction price; absent: computed"/>
    </sbe:message>
    <sbe:message name="AuctionIndicativeRequest" id="45" description="Any role: ask for the indicative price and volume of an instrument">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="HashRequest" id="46" description="Operator or auditor: ask for the market hash and the state hash">
        <field name="header" id="5000" type="commandHeader"/>
    </sbe:message>
    <sbe:message name="SelfTradeDefaultRequest" id="47" sinceVersion="1" description="Operator, or the participant itself: set the self-trade prevention of orders that state none">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="selfTradePrevention" id="2964" type="SelfTradePrevention"/>
    </sbe:message>
    <sbe:message name="KeyRegistration" id="48" sinceVersion="1" description="Register a public key; AdminReport answers with its number. Repeating it is harmless">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="participant" id="448" type="Name"/>
        <field name="client" id="5401" type="Name" description="Which client of the participant has the key"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
    </sbe:message>
    <sbe:message name="KeyRevocation" id="49" sinceVersion="1" description="Revoke a key permanently, and cut its connections; AdminReport answers. Repeating it is harmless">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
    </sbe:message>
    <sbe:message name="KeyListRequest" id="50" sinceVersion="1" description="Ask for keys: up to 16 KeyReport, then an AdminReport whose entityId, if present, is the number to continue with">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="fromKeyId" id="5400" type="Id"/>
    </sbe:message>
    <sbe:message name="TokenRegistration" id="127" sinceVersion="2" description="Register the hash of an API token; AdminReport answers. Repeating it is harmless. It needs no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="created" id="5421" type="TimeNs" description="When the API token was created, by its creator's clock"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="participant" id="448" type="Name"/>
        <field name="sha256" id="5420" type="TokenHash"/>
        <field name="label" id="5422" type="Description"/>
    </sbe:message>
    <sbe:message name="TokenRevocation" id="128" sinceVersion="2" description="Revoke an API token permanently, even one that was never registered; AdminReport answers. Repeating it is harmless. It needs no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participant" id="448" type="Name"/>
        <field name="sha256" id="5420" type="TokenHash"/>
    </sbe:message>
    <sbe:message name="TokenListRequest" id="129" sinceVersion="2" description="Ask for the tokens that changed from a number on: up to 16 TokenReport, then an AdminReport whose entityId is the number to continue with. It needs no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="fromChange" id="5423" type="Id" description="Each registration and revocation has the next number, from 1"/>
    </sbe:message>
    <sbe:message name="LogOut" id="140" sinceVersion="2" description="Notify all gateways that a login of the session's participant has ended; AdminReport answers. It needs no transactTime">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="logInId" id="5424" type="Count" description="The number in the cookie of a login"/>
        <field name="expires" id="5425" type="TimeNs" description="When the login would have expired"/>
    </sbe:message>
    <sbe:message name="ConnectionCut" id="51" sinceVersion="1" description="Exchange, not sequenced: this connection is no longer valid. Reconnect, unless the reason forbids it">
        <field name="reason" id="5006" type="RejectReason"/>
    </sbe:message>

    <sbe:message name="Bundle" id="52" sinceVersion="2" description="Both directions, not sequenced: messages that travel together. They follow this block, packed as docs/reference/protocol.md says">
        <field name="count" id="5601" type="uint8" description="Messages that follow, 1 to 64"/>
    </sbe:message>
    <sbe:message name="CommandRows" id="53" sinceVersion="3" description="Consecutive plain commands of one session, without a transactTime. Each row is applied as the message that it stands for">
        <field name="token" id="6201" type="int64" description="Random token of the attachment"/>
        <field name="firstClientSeq" id="6202" type="Sequence" description="Of the first row; each further row has the next"/>
        <field name="sessionId" id="5005" type="Id"/>
        <group name="rows" id="6203" dimensionType="groupSizeEncoding" description="1 to 30">
            <field name="rowKind" id="6204" type="RowKind"/>
            <field name="options" id="6205" type="RowOptions"/>
            <field name="rowInstrumentId" id="6206" type="uint16"/>
            <field name="accountId" id="1" type="Id"/>
            <field name="id_" id="6207" type="int64" description="The client order id of a new order, or the id of the order to change"/>
            <field name="price" id="44" type="OptionalPrice" description="Absent for CANCEL and REDUCE"/>
            <field name="quantity" id="6208" type="OptionalQuantity" description="Absent for CANCEL"/>
        </group>
    </sbe:message>

    <!-- Protection and limits: sequenced, answered by AdminReport. -->
    <sbe:message name="AuctionEndRequest" id="100" sinceVersion="2" description="Uncross, and begin the next phase in the same transaction">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="phase" id="625" type="TradingPhase" presence="optional" description="The next phase; default: CLOSED after a closing auction, CONTINUOUS after any other"/>
    </sbe:message>
    <sbe:message name="HaltRequest" id="101" sinceVersion="2" description="Halt an instrument, or all">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The instrument; default: all"/>
    </sbe:message>
    <sbe:message name="ResumeRequest" id="102" sinceVersion="2" description="End the halt of an instrument, or of all, with a reopening auction">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The instrument; default: all"/>
        <field name="auctionSeconds" id="5626" type="OptionalSeconds" description="Length of the auction; default: that of the instrument's volatility auctions, or 60"/>
    </sbe:message>
    <sbe:message name="ProtectionRequest" id="103" sinceVersion="2" description="Set an instrument's collar and price bands. Omitted settings are turned off">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="collar" id="5627" type="OptionalPercent" description="Percent by which a limit price may be more aggressive than the reference price"/>
        <field name="dynamicBand" id="5628" type="OptionalPercent" description="Percent by which a trade may differ from the last trade price"/>
        <field name="staticBand" id="5629" type="OptionalPercent" description="Percent by which a trade may differ from the last auction price"/>
        <field name="minTicks" id="5630" type="OptionalId" description="Minimum width of the collar and bands in ticks; default: 1"/>
        <field name="auctionSeconds" id="5626" type="OptionalSeconds" description="Length of a volatility auction. Without it, an order's remainder is cancelled at the band"/>
        <field name="randomEndSeconds" id="5631" type="OptionalSeconds" description="Maximum random delay at the end of a volatility or reopening auction"/>
    </sbe:message>
    <sbe:message name="ReferencePriceRequest" id="104" sinceVersion="2" description="Set the reference price of the collar and bands">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price" description="The reference price. In a derivative with an index, it lasts until the next index price. A future that trades away from its index takes a basis"/>
    </sbe:message>
    <sbe:message name="TradeBustRequest" id="105" sinceVersion="2" description="Cancel a recent trade">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="tradeId" id="1003" type="OrderId" description="The id of the trade"/>
    </sbe:message>
    <sbe:message name="CalendarRequest" id="106" sinceVersion="2" description="Replace a calendar's steps, from an instant on, with up to 64 others. A longer calendar takes several messages">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="calendar" id="5632" type="Name" description="Created by its first message"/>
        <field name="fromTime" id="5633" type="OptionalTimeNs" description="Steps at or after it are removed; absent: all"/>
        <group name="steps" id="5634" dimensionType="groupSizeEncoding" description="In the order of their times">
            <field name="stepTime" id="5635" type="TimeNs"/>
            <field name="randomEndSeconds" id="5631" type="OptionalSeconds" description="Maximum random delay, if the step ends an auction"/>
            <field name="phase" id="625" type="TradingPhase"/>
        </group>
    </sbe:message>
    <sbe:message name="ScheduleRequest" id="107" sinceVersion="2" description="Assign a calendar to an instrument">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="calendar" id="5632" type="OptionalName" description="The name of the calendar; default: none"/>
    </sbe:message>
    <sbe:message name="StepRequest" id="108" sinceVersion="2" description="Move or skip the next scheduled step of an instrument">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="stepAction" id="5636" type="StepAction" description="What happens to the step"/>
        <field name="movedTo" id="5637" type="OptionalTimeNs" description="For MOVE: the new time of the step"/>
    </sbe:message>
    <sbe:message name="LimitRequest" id="109" sinceVersion="2" description="Set or remove a limit">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
        <field name="targetSessionId" id="5621" type="OptionalId" description="Only this session of the participant"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Only this instrument, where it replaces the limit for all instruments"/>
        <field name="limitKind" id="5638" type="LimitKind" description="The kind of limit"/>
        <field name="limitValue" id="5639" type="OptionalDecimal" description="The maximum number, quantity or value; for SHORT_SALES, the holding. With neither a value nor a permission, the limit is removed"/>
        <field name="permission" id="5640" type="Permission" presence="optional" description="For MARKET and SHORT_SALES"/>
        <field name="dayStartHour" id="5641" type="OptionalHour" description="For DAY_QUANTITY and DAY_VALUE: the UTC hour at which a day begins; initially 0"/>
    </sbe:message>
    <sbe:message name="BlockRequest" id="110" sinceVersion="2" description="Operator, or the participant itself: reject new orders">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
        <field name="targetSessionId" id="5621" type="OptionalId" description="Only this session of the participant"/>
    </sbe:message>
    <sbe:message name="KillRequest" id="111" sinceVersion="2" description="Operator, or the participant itself: block, and cancel all live orders">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
        <field name="targetSessionId" id="5621" type="OptionalId" description="Only this session of the participant"/>
    </sbe:message>
    <sbe:message name="ReleaseRequest" id="112" sinceVersion="2" description="Lift a trading block or a kill">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
        <field name="targetSessionId" id="5621" type="OptionalId" description="Only this session of the participant"/>
    </sbe:message>
    <sbe:message name="SharesRequest" id="113" sinceVersion="2" description="Set the reserve and quotas of the shared capacity limits">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="reservePercent" id="5642" type="Decimal" description="Percent of each shared capacity limit that is kept in reserve, 0 to 50; initially 10"/>
        <field name="guaranteedPercent" id="5643" type="Decimal" description="Each participant's guaranteed quota, in percent of the reserve, 0 to 100; initially 1"/>
    </sbe:message>
    <sbe:message name="SessionRemovalRequest" id="114" sinceVersion="2" description="Operator, or the participant itself: remove a session that is not in use">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="targetSessionId" id="5621" type="Id" description="The number of its session"/>
    </sbe:message>

    <!-- Clearing: sequenced, answered by AdminReport. -->
    <sbe:message name="AssetDefinition" id="115" sinceVersion="2" description="Define an asset. AdminReport answers with its id">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="newId" id="5803" type="OptionalId" description="Its id, which no instrument may have; default: the highest free one"/>
        <field name="symbol" id="55" type="Symbol" description="Its symbol, which no instrument may have"/>
        <field name="decimals" id="5804" type="uint8" description="The decimals of its smallest unit, 0 to 18"/>
    </sbe:message>
    <sbe:message name="ClearedInstrumentDefinition" id="116" sinceVersion="2" description="Define an instrument whose trades move money; it begins CLOSED">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id" description="Chosen by the operator, from 1 to the capacity limit"/>
        <field name="tickSize" id="969" type="Price"/>
        <field name="lotSize" id="561" type="Quantity"/>
        <field name="minQty" id="562" type="Quantity"/>
        <field name="maxQty" id="1140" type="Quantity"/>
        <field name="priceDecimals" id="5052" type="uint8"/>
        <field name="qtyDecimals" id="5053" type="uint8"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="description" id="107" type="Description" description="May be empty"/>
        <field name="clearing" id="5805" type="clearingTerms"/>
        <group name="tiers" id="5799" dimensionType="groupSizeEncoding" description="Margin tiers of a derivative, ascending; the first is from 0">
            <field name="fromValue" id="5800" type="Amount"/>
            <field name="initialPpm" id="5801" type="Ppm"/>
            <field name="maintenancePpm" id="5802" type="Ppm"/>
        </group>
    </sbe:message>
    <sbe:message name="DepositRequest" id="117" sinceVersion="2" description="Credit a deposit to an account">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="reference" id="5808" type="OptionalClOrdId" description="A number, chosen by the sender, that makes the command safe to repeat; under version 3 of the rules, only for 24 hours"/>
    </sbe:message>
    <sbe:message name="WithdrawalRequest" id="118" sinceVersion="2" description="Debit a withdrawal from an account's available balance">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="reference" id="5808" type="OptionalClOrdId" description="A number, chosen by the sender, that makes the command safe to repeat; under version 3 of the rules, only for 24 hours"/>
    </sbe:message>
    <sbe:message name="TransferRequest" id="119" sinceVersion="2" description="Operator, or the participant itself: move available funds between two accounts of one participant">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id" description="The account that pays"/>
        <field name="toAccountId" id="5809" type="Id" description="The account that receives"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="reference" id="5808" type="OptionalClOrdId" description="A number, chosen by the sender, that makes the command safe to repeat; under version 3 of the rules, only for 24 hours"/>
    </sbe:message>
    <sbe:message name="InsuranceRequest" id="120" sinceVersion="2" description="Deposit money into an insurance fund">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id" description="A derivative for its insurance fund, or an asset for the common fund"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="reference" id="5808" type="OptionalClOrdId" description="A number, chosen by the sender, that makes the command safe to repeat; under version 3 of the rules, only for 24 hours"/>
    </sbe:message>
    <sbe:message name="PayoutRequest" id="121" sinceVersion="2" description="Withdraw money from the fees or an insurance fund">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id" description="An asset for its fees or common insurance fund, or a derivative for its own fund"/>
        <field name="source" id="5810" type="PayoutSource" description="What pays: the fees, or the insurance fund (POOL)"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="reference" id="5808" type="OptionalClOrdId" description="A number, chosen by the sender, that makes the command safe to repeat; under version 3 of the rules, only for 24 hours"/>
    </sbe:message>
    <sbe:message name="MarkRequest" id="122" sinceVersion="2" description="Set a derivative's mark price, and start a settlement cycle">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="OptionalPrice" description="The mark price; default: computed from the book and the last trade"/>
    </sbe:message>
    <sbe:message name="IndexRequest" id="123" sinceVersion="2" description="Set the index price of a derivative">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price" description="The index price"/>
    </sbe:message>
    <sbe:message name="FundingRequest" id="124" sinceVersion="2" description="Start a settlement cycle with funding">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="rate" id="5811" type="OptionalRate" description="The fraction of their position value that longs pay, such as 0.0001; default: computed from the mark and index prices"/>
    </sbe:message>
    <sbe:message name="FinalPriceRequest" id="125" sinceVersion="2" description="Settle a derivative at its final price, and close it permanently">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price" description="The final price"/>
    </sbe:message>
    <sbe:message name="FeeRatesRequest" id="126" sinceVersion="2" description="Set a participant's own fee rates. Each applies where it is below the instrument's">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="makerFeePpm" id="5812" type="OptionalPpm" description="Parts per million, negative for a rebate; default: the instrument's"/>
        <field name="takerFeePpm" id="5813" type="OptionalPpm" description="Parts per million; default: the instrument's"/>
    </sbe:message>

    <sbe:message name="ShardTransferRequest" id="130" sinceVersion="2" description="Operator, or the participant itself: send available funds to an account of the same participant on another shard. A ShardTransferReport comes before the AdminReport">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id" description="The account that pays"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="toShard" id="5950" type="ShardNumber" description="The receiving shard"/>
        <field name="toAccountId" id="5809" type="OptionalId" description="The receiving account on that shard; default: the same account"/>
        <field name="reference" id="5808" type="OptionalClOrdId" description="A number, chosen by the sender, that makes the command safe to repeat; under version 3 of the rules, only for 24 hours"/>
    </sbe:message>

    <sbe:message name="ShardLinkRequest" id="131" sinceVersion="2" description="Relay: register another shard's cluster id. Money moves only between linked shards">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="otherShard" id="5952" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
    </sbe:message>

    <sbe:message name="ShardDelivery" id="132" sinceVersion="2" description="Relay: deliver the oldest in-flight transfer to the receiving shard">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="fromShard" id="5951" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64" description="Of the shard that sent it"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="toClusterId" id="5954" type="Hash64"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="transferHash" id="5956" type="Hash64"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="symbol" id="55" type="Symbol" description="Of the asset, where it was sent"/>
        <field name="decimals" id="5804" type="uint8"/>
        <field name="ownerName" id="5958" type="Name" description="Of the participant, where it was sent"/>
        <field name="accountName" id="5959" type="OptionalName" description="Of the account that receives, where it was sent"/>
    </sbe:message>

    <sbe:message name="ShardConfirmation" id="133" sinceVersion="2" description="Relay: report a transfer's outcome to the shard that sent it">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64" description="Of the shard that took it"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="transferHash" id="5956" type="Hash64"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus"/>
    </sbe:message>

    <sbe:message name="ShardResetRequest" id="134" sinceVersion="2" description="Operator: resume transfers from one shard to another after a restore. The sender gets it first, then the receiver">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="fromShard" id="5951" type="ShardNumber"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64" description="The other shard's cluster id from now on"/>
        <field name="endedNumber" id="5961" type="Count" description="The last transfer that has ended at the sender"/>
        <field name="takenNumber" id="5962" type="Count" description="The last transfer that the receiver has taken so far"/>
    </sbe:message>
    <sbe:message name="ShardReceipt" id="158" sinceVersion="3" description="Relay: a ShardDelivery that is bound to the generations of both shards. It also books a receipt that a restore has lost">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="fromShard" id="5951" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="toClusterId" id="5954" type="Hash64"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="transferHash" id="5956" type="Hash64"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="decimals" id="5804" type="uint8"/>
        <field name="ownerName" id="5958" type="Name"/>
        <field name="accountName" id="5959" type="OptionalName"/>
        <field name="accountId" id="1" type="Id" description="The account that paid"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus" description="The outcome in the sender's record; UNDER_WAY lets the receiver decide"/>
        <field name="listOnly" id="6441" type="uint8" description="1: list a lost transfer as a difference, and move no money"/>
        <field name="generation" id="6400" type="Count" description="Of the shard that gets the command"/>
        <field name="otherGeneration" id="6440" type="Count" description="Of the other shard, when it was read"/>
    </sbe:message>
    <sbe:message name="ShardOutcome" id="159" sinceVersion="3" description="Relay: a ShardConfirmation that is bound to the generations of both shards. It also books a sent transfer that a restore has lost">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="ownerName" id="5958" type="Name"/>
        <field name="accountId" id="1" type="Id" description="The account that paid, or toAccountId if that is unknown"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus"/>
        <field name="listOnly" id="6441" type="uint8" description="1: list a lost transfer as a difference, and move no money"/>
        <field name="generation" id="6400" type="Count" description="Of the shard that gets the command"/>
        <field name="otherGeneration" id="6440" type="Count" description="Of the other shard, when it was read"/>
    </sbe:message>
    <sbe:message name="ShardGenerationRequest" id="160" sinceVersion="3" description="Relay: register a linked shard's generation, so that nothing from its lost history is booked later">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="otherShard" id="5952" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
        <field name="previousGeneration" id="6401" type="Count" description="The one that is registered now"/>
        <field name="generation" id="6400" type="Count" description="Of the shard that gets the command"/>
        <field name="otherGeneration" id="6440" type="Count" description="Of the other shard, when it was read"/>
    </sbe:message>
    <sbe:message name="ShardReleaseRequest" id="161" sinceVersion="3" description="Operator: end the hold that a restore has put on the money of a shard">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="ofShard" id="6447" type="ShardNumber"/>
        <field name="generation" id="6400" type="Count" description="Of the shard that gets the command"/>
    </sbe:message>
    <sbe:message name="ShardDifferenceRequest" id="162" sinceVersion="3" description="Operator: book as much of a listed difference as possible, or write it off">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="differenceId" id="6443" type="Sequence"/>
        <field name="writeOff" id="6445" type="uint8" description="1: remove it from the list, and move no money"/>
        <field name="generation" id="6400" type="Count" description="Of the shard that gets the command"/>
    </sbe:message>
    <sbe:message name="ShardExcessRequest" id="163" sinceVersion="3" description="Operator: list a difference whose accounts are unknown, before a reset hides it">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="amount" id="5807" type="Amount" description="What exists twice; negative for what is missing"/>
        <field name="resetName" id="6448" type="Name" description="Names the reset. A repeat changes nothing"/>
        <field name="generation" id="6400" type="Count" description="Of the shard that gets the command"/>
    </sbe:message>
    <sbe:message name="MarginTermsRequest" id="135" sinceVersion="3" description="Replace a derivative's margin tiers, liquidation range and maximum price age. A settlement cycle follows if it has a mark price">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="houseRangePpm" id="6000" type="OptionalPpm" description="As in clearingTerms"/>
        <field name="maxPriceAgeMs" id="6001" type="OptionalMillis" description="Age above which the latest index or given mark price is stale; absent: no check"/>
        <group name="tiers" id="5799" dimensionType="groupSizeEncoding" description="Margin tiers of a derivative, ascending; the first is from 0">
            <field name="fromValue" id="5800" type="Amount"/>
            <field name="initialPpm" id="5801" type="Ppm"/>
            <field name="maintenancePpm" id="5802" type="Ppm"/>
        </group>
    </sbe:message>
    <sbe:message name="LiquidationBudgetRequest" id="136" sinceVersion="3" description="Set what the insurance fund may spend on the liquidation orders of a derivative">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="amount" id="5807" type="Amount" description="The most that the fund may spend in one UTC day; 0 for nothing"/>
    </sbe:message>
    <sbe:message name="PriceGuardRequest" id="137" sinceVersion="3" description="Set or remove the guard on the external prices of a derivative">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="maxJump" id="6002" type="OptionalPercent" description="Percent by which an index, a given mark or a final price may differ from the previous one; default: no guard"/>
    </sbe:message>
    <sbe:message name="PriceConfirmationRequest" id="138" sinceVersion="3" description="Apply the price that the price guard has rejected">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="Price" description="The rejected price, or a newer one within the guard's maximum jump of it"/>
    </sbe:message>

    <sbe:message name="LiquidationFeeRequest" id="170" sinceVersion="4" description="Set a derivative's liquidation fee">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="liquidationFeePpm" id="6700" type="OptionalPpm" description="The fee on the liquidated value in parts per million, at most the liquidation range; default: 5000"/>
    </sbe:message>

    <sbe:message name="FundingTermsRequest" id="171" sinceVersion="4" description="Set a perpetual's funding period and schedule">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="fundingPeriodMs" id="6701" type="OptionalMillis" description="The milliseconds in which the whole premium is paid, at least 1000; default: unchanged, or 8 hours"/>
        <field name="fundingIntervalMs" id="6702" type="OptionalMillis" description="The milliseconds between scheduled fundings, at least 1000, or 0 for no schedule; default: unchanged"/>
    </sbe:message>

    <sbe:message name="BasisRequest" id="172" sinceVersion="4" description="Set how far a future stands from its index">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="basisPpm" id="6703" type="Ppm" description="The basis in parts per million of the index, negative for a discount. It applies from the next index price"/>
        <field name="maxBasisPpm" id="6711" type="OptionalPpm" description="The largest basis to accept, at most 500000; default: 100000"/>
    </sbe:message>
    <sbe:message name="FrameJoiningRequest" id="139" sinceVersion="3" description="Set whether the commands of one CommandRows share a frame of the event stream">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="joining" id="6209" type="FrameJoining" description="Whether frames are joined"/>
    </sbe:message>
  <sbe:message name="AmendRequest" id="141" sinceVersion="3" description="Change an instrument's terms">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="instrumentId" id="48" type="Id"/>
    <field name="tickSize" id="969" type="OptionalPrice" description="The tick size; default: unchanged"/>
    <field name="lotSize" id="561" type="OptionalQuantity" description="The lot size; default: unchanged"/>
    <field name="minQty" id="562" type="OptionalQuantity" description="The minimum quantity; default: adjusted to the lot size"/>
    <field name="maxQty" id="1140" type="OptionalQuantity" description="The maximum quantity; default: adjusted to the lot size"/>
    <field name="makerFeePpm" id="5812" type="OptionalPpm" description="The maker fee in parts per million, negative for a rebate; default: unchanged"/>
    <field name="takerFeePpm" id="5813" type="OptionalPpm" description="The taker fee in parts per million; default: unchanged"/>
    <field name="description" id="107" type="Description" description="The descriptive name. May be empty, which leaves it unchanged"/>
  </sbe:message>
  <sbe:message name="RenameRequest" id="142" sinceVersion="3" description="Change an instrument's symbol">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="instrumentId" id="48" type="Id"/>
    <field name="newSymbol" id="6300" type="Symbol" description="The new symbol"/>
  </sbe:message>
  <sbe:message name="DelistRequest" id="143" sinceVersion="3" description="Remove an instrument">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="instrumentId" id="48" type="Id"/>
    <field name="price" id="44" type="OptionalPrice" description="The final price, which a derivative with open positions needs"/>
  </sbe:message>
  <sbe:message name="RolesRequest" id="144" sinceVersion="3" description="Replace a participant's roles">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id"/>
    <field name="roles" id="452" type="Roles" description="All its roles from now on"/>
  </sbe:message>
  <sbe:message name="RepresentRequest" id="145" sinceVersion="3" description="Let a gateway represent a participant">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id" description="The gateway"/>
    <field name="representedId" id="6301" type="Id" description="The participant that it represents"/>
  </sbe:message>
  <sbe:message name="UnrepresentRequest" id="146" sinceVersion="3" description="Remove a participant from a gateway's list">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id" description="The gateway"/>
    <field name="representedId" id="6301" type="Id" description="The participant that it no longer represents"/>
  </sbe:message>
  <sbe:message name="FreezeRequest" id="147" sinceVersion="3" description="Stop the payments and orders of a participant or an account">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id"/>
    <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
  </sbe:message>
  <sbe:message name="UnfreezeRequest" id="148" sinceVersion="3" description="Release frozen money">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id"/>
    <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
  </sbe:message>
  <sbe:message name="AccountClosureRequest" id="149" sinceVersion="3" description="Close an account that is flat and empty">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="accountId" id="1" type="Id"/>
  </sbe:message>
  <sbe:message name="ParticipantClosureRequest" id="150" sinceVersion="3" description="Close a participant whose accounts are flat and empty">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id"/>
  </sbe:message>
  <sbe:message name="CapacityRequest" id="151" sinceVersion="3" description="Change a capacity limit">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="capacityKind" id="6302" type="CapacityKind" description="The capacity limit"/>
    <field name="capacity" id="6303" type="Count" description="Its new value"/>
  </sbe:message>
  <sbe:message name="ClockResetRequest" id="156" sinceVersion="3" description="Set engine time back to log time">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="operatorTime" id="6420" type="TimeNs" description="The present time by your own clock. The leader's clock must be within a minute of it"/>
    </sbe:message>
    <sbe:message name="MemoryStatement" id="152" sinceVersion="3" description="Node: how far its heap lets each capacity limit rise. Not sequenced, and ignored unless it names the limits in force">
    <field name="memberCount" id="5133" type="int32" description="Members of the cluster, 1 to 31"/>
    <group name="capacities" id="6304" dimensionType="groupSizeEncoding">
      <field name="capacity" id="6303" type="Count" description="The limit in force. There is an entry for each CapacityKind, in order"/>
      <field name="fitting" id="6305" type="Count" description="The highest value that fits while the other limits stay"/>
    </group>
  </sbe:message>
  <sbe:message name="ClosureCheck" id="153" sinceVersion="3" description="Ask whether a closure would be applied, before it is sent to any of several shards">
    <field name="header" id="5000" type="commandHeader"/>
    <field name="participantId" id="453" type="Id"/>
    <field name="accountId" id="1" type="OptionalId" description="Only this account of the participant"/>
  </sbe:message>

    <!-- Reports: sequenced, kept in the session's ring. -->
    <sbe:message name="ExecutionReport" id="60" description="What happened to an order (FIX 8). Under version 5 of the rules, its block ends with one more int64 behind the fields of the stated version: the entryId of the public feed (FIX 278), which may be absent" semanticType="8">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="orderId" id="37" type="OptionalOrderId" description="Absent if a new order was rejected"/>
        <field name="clOrdId" id="11" type="ClOrdId"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId" description="The client order id before a replace that gave a new one"/>
        <field name="tradeId" id="1003" type="OptionalOrderId" description="(FIX 1003), trades only"/>
        <field name="price" id="44" type="OptionalPrice"/>
        <field name="orderQty" id="38" type="Quantity"/>
        <field name="leavesQty" id="151" type="Quantity" description="(FIX 151)"/>
        <field name="cumQty" id="14" type="Quantity"/>
        <field name="lastPx" id="31" type="OptionalPrice" description="(FIX 31), trades only"/>
        <field name="lastQty" id="32" type="OptionalQuantity" description="(FIX 32), trades only; with RESTATED what was taken off"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="execType" id="150" type="ExecType"/>
        <field name="ordStatus" id="39" type="OrdStatus"/>
        <field name="side" id="54" type="Side"/>
        <field name="ordType" id="40" type="OrdType"/>
        <field name="timeInForce" id="59" type="TimeInForce"/>
        <field name="flags" id="18" type="OrderFlags"/>
        <field name="aggressor" id="1057" type="AggressorSide" description="Trades: the side that took liquidity; else NONE"/>
        <field name="cancelReason" id="5060" type="CancelReason" presence="optional"/>
        <field name="rejectReason" id="103" type="RejectReason" description="(FIX 103)"/>
        <field name="terms" id="5200" type="orderTerms" sinceVersion="1"/>
        <field name="origClOrdText" id="5202" type="ClOrdText" sinceVersion="1" description="The text id before a replace that gave a new one"/>
        <field name="restateReason" id="378" type="RestateReason" presence="optional" sinceVersion="1"/>
        <field name="rejectField" id="371" type="OrderField" presence="optional" sinceVersion="1"/>
        <field name="selfTrade" id="5205" type="uint8" sinceVersion="1" description="1: both orders of the trade have one owner"/>
        <field name="refusal" id="5230" type="refusal" sinceVersion="2"/>
        <field name="fee" id="5814" type="OptionalAmount" sinceVersion="2" description="Of a trade: what the order paid, negative for a rebate (FIX 137). Absent: nothing"/>
        <group name="taggedTerms" id="5220" dimensionType="groupSizeEncoding" sinceVersion="2">
            <field name="term" id="5221" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="OrderCancelReject" id="61" description="A cancel, replace, reduce or status request was rejected; the order is unchanged (FIX 9)" semanticType="9">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="orderId" id="37" type="OptionalOrderId"/>
        <field name="clOrdId" id="11" type="OptionalClOrdId"/>
        <field name="origClOrdId" id="41" type="OptionalClOrdId"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="responseTo" id="434" type="ChangeKind" description="(FIX 434)"/>
        <field name="reason" id="102" type="RejectReason" description="(FIX 102)"/>
        <field name="origClOrdText" id="5202" type="ClOrdText" sinceVersion="1"/>
        <field name="clOrdText" id="5201" type="ClOrdText" sinceVersion="1"/>
        <field name="rejectField" id="371" type="OrderField" presence="optional" sinceVersion="1"/>
        <field name="refusal" id="5230" type="refusal" sinceVersion="2"/>
    </sbe:message>
    <sbe:message name="OrderMassCancelReport" id="62" description="A mass cancel was rejected or is complete (FIX r)" semanticType="r">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="massCancelId" id="11" type="OptionalClOrdId"/>
        <field name="totalAffectedOrders" id="533" type="Count" description="(FIX 533)"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
        <field name="reason" id="532" type="RejectReason" description="(FIX 532)"/>
    </sbe:message>
    <sbe:message name="BusinessMessageReject" id="63" description="A sequenced message could not be understood or is not allowed (FIX j)" semanticType="j">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="refTemplateId" id="372" type="Id" description="(FIX 372)"/>
        <field name="reason" id="380" type="RejectReason" description="(FIX 380)"/>
    </sbe:message>
    <sbe:message name="AdminReport" id="64" description="An administrative command was applied or rejected">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="refTemplateId" id="372" type="Id"/>
        <field name="entityId" id="5061" type="OptionalId" description="Participant, account or instrument"/>
        <field name="reason" id="5006" type="RejectReason" description="NONE: applied"/>
        <field name="badField" id="5231" type="OptionalName" sinceVersion="2" description="The field for which a command of schema version 2 was rejected"/>
        <field name="badFieldBound" id="5815" type="OptionalNumber" sinceVersion="2" description="In the unit of that field: its maximum, the tick size that it misses, or the tier that it must exceed"/>
    </sbe:message>
    <sbe:message name="HashReport" id="65" description="Answer to HashRequest">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="marketHash" id="5062" type="Hash64"/>
        <field name="stateHash" id="5063" type="Hash64"/>
        <field name="eventSeq" id="5064" type="Count" description="Last event before this command"/>
    </sbe:message>
    <sbe:message name="AuctionIndicative" id="66" description="Answer to AuctionIndicativeRequest">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="price" id="44" type="OptionalPrice" description="Absent if nothing would trade"/>
        <field name="volume" id="5065" type="Quantity" description="Saturates at 2^63 - 1"/>
        <field name="surplus" id="5066" type="Quantity" description="Buy surplus positive, sell surplus negative; saturates"/>
    </sbe:message>
    <sbe:message name="KeyReport" id="67" sinceVersion="1" description="One key, in answer to KeyListRequest">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="keyId" id="5400" type="Id"/>
        <field name="participantId" id="453" type="OptionalId" description="Absent for a key that was revoked without being registered"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="owner" id="448" type="Name"/>
        <field name="client" id="5401" type="Name" description="Which client of the participant has the key"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
        <field name="revoked" id="5404" type="uint8" description="1 if revoked"/>
    </sbe:message>
    <sbe:message name="TokenReport" id="90" sinceVersion="2" description="One API token, in answer to TokenListRequest">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="created" id="5421" type="TimeNs" description="When the API token was created, by its creator's clock"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="owner" id="448" type="Name"/>
        <field name="sha256" id="5420" type="TokenHash"/>
        <field name="label" id="5422" type="Description"/>
        <field name="revoked" id="5404" type="uint8" description="1 if revoked"/>
    </sbe:message>
    <sbe:message name="ListedInstrument" id="68" sinceVersion="1" description="An entry of the list INSTRUMENTS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="tickSize" id="969" type="Price"/>
        <field name="lotSize" id="561" type="Quantity"/>
        <field name="minQty" id="562" type="Quantity"/>
        <field name="maxQty" id="1140" type="Quantity"/>
        <field name="lastPx" id="31" type="OptionalPrice" description="Absent before the first trade"/>
        <field name="priceDecimals" id="5052" type="uint8"/>
        <field name="qtyDecimals" id="5053" type="uint8"/>
        <field name="kind" id="167" type="InstrumentKind"/>
        <field name="phase" id="625" type="TradingPhase"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="description" id="107" type="Description"/>
    </sbe:message>
    <sbe:message name="ListedParticipant" id="69" sinceVersion="1" description="An entry of the list PARTICIPANTS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="roles" id="452" type="Roles"/>
        <field name="name" id="448" type="Name"/>
        <group name="represents" id="5050" dimensionType="groupSizeEncoding">
            <field name="participantId" id="453" type="Id"/>
        </group>
    </sbe:message>
    <sbe:message name="ListedAccount" id="70" sinceVersion="1" description="An entry of the list ACCOUNTS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="name" id="5051" type="Name"/>
    </sbe:message>
    <sbe:message name="ListedSession" id="71" sinceVersion="1" description="In a list of orders: the session that entered those that follow, each an ExecutionReport with ORDER_STATUS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="ownerSessionId" id="5406" type="Id"/>
        <field name="name" id="49" type="Name"/>
    </sbe:message>
    <sbe:message name="ListEnd" id="72" sinceVersion="1" description="Last report of a page">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="participantId" id="453" type="Id" description="Participant of the session that asked"/>
        <field name="cursor" id="5400" type="listCursor" description="For the next page"/>
        <field name="eventSeq" id="5064" type="Count" description="Newest event: the page shows the state after it"/>
        <field name="clusterId" id="5020" type="Hash64"/>
        <field name="maxOpenOrders" id="5021" type="Bound"/>
        <field name="maxFillsPerCommand" id="5022" type="Bound"/>
        <field name="maxAuctionOrders" id="5036" type="Bound"/>
        <field name="maxWorkPerStep" id="5023" type="Bound"/>
        <field name="ringBytesPerSession" id="5024" type="Bound"/>
        <field name="maxInstruments" id="5026" type="Id"/>
        <field name="maxParticipants" id="5027" type="Id"/>
        <field name="maxAccounts" id="5028" type="Id"/>
        <field name="maxSessions" id="5029" type="Id"/>
        <field name="shard" id="5031" type="Id"/>
        <field name="rulesVersion" id="5032" type="Id"/>
        <field name="count" id="5011" type="int32" description="Entries of this page; may be 0 although more follow"/>
        <field name="clockMode" id="5033" type="ClockMode"/>
        <field name="list" id="5401" type="ListKind"/>
        <field name="lastPage" id="893" type="uint8" description="1: the list is complete (FIX 893)"/>
    </sbe:message>
    <sbe:message name="AlertReport" id="73" sinceVersion="1" description="What happened to an alert. A rejection is a BusinessMessageReject">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="alert" id="5407" type="alertState"/>
        <field name="status" id="5408" type="AlertStatus"/>
    </sbe:message>
    <sbe:message name="RequestRepeated" id="74" sinceVersion="1" description="A message was not applied, because its RequestKey is known; reports the outcome of the original">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="refTemplateId" id="372" type="Id" description="Template of the first message"/>
        <field name="eventSeq" id="5064" type="OptionalSequence" description="Its first event; absent if it had none"/>
        <field name="orderId" id="37" type="OptionalOrderId" description="The first order that it created; those of a pair or bracket have the next ids"/>
        <field name="alertId" id="5402" type="OptionalSequence" description="The alert that it set"/>
        <field name="firstTime" id="5409" type="TimeNs" description="Its engine time"/>
        <field name="firstReason" id="5410" type="RejectReason" description="Why it was rejected, or NONE"/>
        <field name="reason" id="5006" type="RejectReason" description="DUPLICATE_REQUEST or REQUEST_KEY_REUSED"/>
    </sbe:message>
    <sbe:message name="MassQuoteReport" id="75" sinceVersion="2" description="Answer to MassQuote, in place of the reports of its new, kept and replaced orders (FIX b). Their trades follow">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="quoteId" id="117" type="ClOrdId"/>
        <field name="refusal" id="5644" type="refusal" description="Of the first side that a limit, block or collar rejected"/>
        <group name="sides" id="5645" dimensionType="groupSizeEncoding" description="Each side that had a quantity, in the order of the message">
            <field name="orderId" id="37" type="OptionalOrderId" description="Absent if it was rejected"/>
            <field name="clOrdId" id="11" type="ClOrdId" description="A side that was kept has its old id"/>
            <field name="instrumentId" id="48" type="Id"/>
            <field name="side" id="54" type="Side"/>
            <field name="reason" id="5006" type="RejectReason" description="NONE: accepted"/>
            <field name="entryId" id="278" type="OptionalSequence" sinceVersion="4" description="Its entry in the public feed. A side that was kept has its old one"/>
        </group>
    </sbe:message>
    <sbe:message name="MassCancelReport" id="76" sinceVersion="2" description="A MassCancelRequest is complete (FIX r). A rejection is a BusinessMessageReject">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="massCancelId" id="11" type="OptionalClOrdId"/>
        <field name="found" id="5646" type="Count" description="Orders that matched: cancelled and too late together"/>
        <field name="cancelled" id="5647" type="Count"/>
        <field name="tooLate" id="5648" type="Count" description="Orders that had ended before their turn, and listed ids that match no live order"/>
        <field name="participantId" id="453" type="OptionalId" description="Absent: all participants"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
    </sbe:message>
    <sbe:message name="TradeBustReport" id="77" sinceVersion="2" description="A trade of an order of this session was busted (compare FIX 150=H). The order is unchanged, and may have ended">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="tradeId" id="1003" type="OrderId"/>
        <field name="price" id="44" type="Price"/>
        <field name="quantity" id="32" type="Quantity"/>
        <field name="orderId" id="37" type="OrderId"/>
        <field name="clOrdId" id="11" type="ClOrdId"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="side" id="54" type="Side"/>
        <field name="fee" id="5814" type="OptionalAmount" sinceVersion="4" description="The fee of the fill, which is refunded; negative for a rebate that is taken back. Absent before version 7 of the rules"/>
    </sbe:message>
    <sbe:message name="ListedLimit" id="78" sinceVersion="2" description="An entry of the list LIMITS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="limitKind" id="5638" type="LimitKind"/>
        <field name="limitValue" id="5639" type="OptionalDecimal"/>
        <field name="permission" id="5640" type="Permission" presence="optional"/>
        <field name="dayStartHour" id="5641" type="OptionalHour"/>
        <field name="used" id="5649" type="OptionalDecimal" description="How much of it is used; of OPEN_QUANTITY and OPEN_VALUE, by buys"/>
        <field name="usedBySells" id="5650" type="OptionalDecimal" description="Of OPEN_QUANTITY and OPEN_VALUE"/>
    </sbe:message>
    <sbe:message name="ListedBlock" id="79" sinceVersion="2" description="An entry of the list BLOCKS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="status" id="5651" type="TraderStatus"/>
    </sbe:message>
    <sbe:message name="ListedProtection" id="80" sinceVersion="2" description="An entry of the list PROTECTIONS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="collar" id="5627" type="OptionalPercent"/>
        <field name="dynamicBand" id="5628" type="OptionalPercent"/>
        <field name="staticBand" id="5629" type="OptionalPercent"/>
        <field name="minTicks" id="5630" type="OptionalId"/>
        <field name="auctionSeconds" id="5626" type="OptionalSeconds"/>
        <field name="randomEndSeconds" id="5631" type="OptionalSeconds"/>
        <field name="referencePrice" id="5652" type="OptionalPrice" description="Of the collar and the dynamic band"/>
        <field name="staticReferencePrice" id="5653" type="OptionalPrice"/>
        <field name="lowerBand" id="5654" type="OptionalPrice" description="The lowest price that may trade now"/>
        <field name="upperBand" id="5655" type="OptionalPrice"/>
        <field name="lowerCollar" id="5656" type="OptionalPrice" description="The lowest limit of a sell"/>
        <field name="upperCollar" id="5657" type="OptionalPrice"/>
        <field name="nextTime" id="5658" type="OptionalTimeNs"/>
        <field name="latestTime" id="5659" type="OptionalTimeNs"/>
        <field name="nextPhase" id="5660" type="TradingPhase" presence="optional"/>
        <field name="phaseReason" id="5661" type="PhaseReason" presence="optional"/>
        <field name="calendar" id="5632" type="OptionalName"/>
        <field name="calendarEnd" id="5662" type="OptionalTimeNs" description="Its last step"/>
    </sbe:message>
    <sbe:message name="ListedStep" id="81" sinceVersion="2" description="An entry of the list SCHEDULE">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="stepTime" id="5635" type="TimeNs"/>
        <field name="randomEndSeconds" id="5631" type="OptionalSeconds"/>
        <field name="phase" id="625" type="TradingPhase"/>
    </sbe:message>
    <sbe:message name="ListedSessionState" id="82" sinceVersion="2" description="An entry of the list SESSIONS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="targetSessionId" id="5621" type="Id"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="name" id="49" type="Name"/>
        <field name="attached" id="5750" type="uint8" description="1 if it is attached to a connection, or negotiated on one"/>
        <field name="hasOrders" id="5751" type="uint8" description="1 if it has live orders"/>
        <field name="inUse" id="5752" type="uint8" description="1 if it cannot be removed: for one of these reasons, or for a cancel window, an alert or unfinished work"/>
    </sbe:message>
    <sbe:message name="ListedAsset" id="83" sinceVersion="2" description="An entry of the list ASSETS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="decimals" id="5804" type="uint8"/>
        <field name="symbol" id="55" type="Symbol"/>
    </sbe:message>
    <sbe:message name="ListedClearing" id="84" sinceVersion="2" description="An entry of the list CLEARING">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="clearing" id="5805" type="clearingTerms"/>
        <field name="markPrice" id="5816" type="OptionalPrice"/>
        <field name="indexPrice" id="5817" type="OptionalPrice"/>
        <field name="pool" id="5818" type="Amount" description="A derivative's insurance fund"/>
        <field name="ownMakerFeePpm" id="5819" type="Ppm" description="What the requesting participant pays"/>
        <field name="ownTakerFeePpm" id="5820" type="Ppm"/>
        <field name="expired" id="5821" type="uint8" description="1 after its final price"/>
        <field name="anchorPrice" id="6004" type="OptionalPrice" sinceVersion="3" description="The latest index or given mark price"/>
        <field name="anchorTime" id="6005" type="OptionalTimeNs" sinceVersion="3"/>
        <field name="heldPrice" id="6006" type="OptionalPrice" sinceVersion="3" description="The price that the guard rejected last, until another is accepted"/>
        <field name="maxJump" id="6002" type="OptionalPercent" sinceVersion="3"/>
        <field name="maxPriceAgeMs" id="6001" type="OptionalMillis" sinceVersion="3"/>
        <field name="heldKind" id="6007" type="OutsidePrice" presence="optional" sinceVersion="3"/>
        <field name="budget" id="6008" type="OptionalAmount" sinceVersion="3" description="For liquidation orders, in one UTC day"/>
        <field name="spentToday" id="6009" type="OptionalAmount" sinceVersion="3" description="Of that budget"/>
        <field name="stale" id="6010" type="uint8" sinceVersion="3" description="1 while only orders that reduce a position are accepted"/>
        <field name="liquidationFeePpm" id="6700" type="OptionalPpm" sinceVersion="4" description="On the liquidated value. Absent where the insurance fund keeps the whole charge"/>
        <field name="fundingPeriodMs" id="6701" type="OptionalMillis" sinceVersion="4" description="The time in which the whole premium is paid. Absent for a future, and where funding follows version 4 of the rules"/>
        <field name="fundingIntervalMs" id="6702" type="OptionalMillis" sinceVersion="4" description="Between scheduled fundings; absent without a schedule"/>
        <field name="basisPpm" id="6703" type="OptionalPpm" sinceVersion="4" description="What a future's anchor adds to each new index price; absent for none"/>
        <field name="nextFundingTime" id="6704" type="OptionalTimeNs" sinceVersion="4" description="Absent while no funding is scheduled"/>
        <field name="nextFundingRate" id="6705" type="OptionalRate" sinceVersion="4" description="What longs pay then, if prices and phase stay as they are"/>
        <group name="tiers" id="5799" dimensionType="groupSizeEncoding" description="Margin tiers of a derivative, ascending; the first is from 0">
            <field name="fromValue" id="5800" type="Amount"/>
            <field name="initialPpm" id="5801" type="Ppm"/>
            <field name="maintenancePpm" id="5802" type="Ppm"/>
        </group>
    </sbe:message>
    <sbe:message name="ListedBalance" id="85" sinceVersion="2" description="An entry of the list BALANCES">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="With CASH"/>
        <field name="instrumentId" id="48" type="OptionalId" description="With POOL"/>
        <field name="ledgerAccount" id="5822" type="LedgerAccount" description="CASH for an account, with its hold; FEES, COMMON_POOL or POOL"/>
        <field name="balance" id="5823" type="Amount" description="Cash and hold together"/>
        <field name="hold" id="5824" type="Amount"/>
        <field name="margin" id="5825" type="WideAmount"/>
        <field name="available" id="5826" type="WideAmount"/>
        <field name="debt" id="6706" type="OptionalAmount" sinceVersion="4" description="What the account owes to an insurance fund; absent for nothing"/>
    </sbe:message>
    <sbe:message name="ListedPosition" id="86" sinceVersion="2" description="An entry of the list POSITIONS">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="int32" description="0 for the liquidation account"/>
        <field name="markPrice" id="5816" type="Price"/>
        <field name="liquidationPrice" id="5827" type="OptionalPrice"/>
        <field name="position" id="5828" type="WideQuantity" description="Negative for a short"/>
        <field name="openBuys" id="5829" type="WideQuantity" description="Of its counted orders"/>
        <field name="openSells" id="5830" type="WideQuantity"/>
        <field name="cost" id="5831" type="WideAmount"/>
        <field name="unrealised" id="5832" type="WideAmount"/>
        <field name="unsettled" id="5833" type="WideAmount"/>
        <field name="initial" id="5834" type="WideAmount"/>
        <field name="maintenance" id="5835" type="WideAmount"/>
        <field name="orderLoss" id="5836" type="WideAmount"/>
    </sbe:message>

    <sbe:message name="ListedShard" id="92" sinceVersion="2" description="An entry of the list SHARDS: a linked shard. The ShardTransferReport of its oldest transfer in flight follows it">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="otherShard" id="5952" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
        <field name="sentNumber" id="5960" type="Count" description="The last transfer that was sent to it"/>
        <field name="endedNumber" id="5961" type="Count" description="The last of those that has arrived or come back"/>
        <field name="takenNumber" id="5962" type="Count" description="The last transfer that was taken from it"/>
        <field name="transferHash" id="5956" type="Hash64" description="Of that transfer; 0 if none is known"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus" description="Of that transfer; null where none is known"/>
    </sbe:message>

    <sbe:message name="ListedShardAsset" id="93" sinceVersion="2" description="An entry of the list SHARD_ASSETS: how much of an asset has moved to and from a linked shard">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="otherShard" id="5952" type="ShardNumber"/>
        <field name="sent" id="5963" type="WideAmount"/>
        <field name="returned" id="5964" type="WideAmount" description="How much of that was returned"/>
        <field name="underWay" id="5966" type="Amount" description="How much of that is in flight"/>
        <field name="oldestAmount" id="5967" type="Amount" description="Of the oldest transfer in flight if it is in this asset, else 0. Only that one may be booked there already"/>
        <field name="received" id="5965" type="WideAmount"/>
    </sbe:message>
    <sbe:message name="ListedRestore" id="164" sinceVersion="3" description="An entry of the list SHARDS: the generation of this shard or a linked one. Omitted if its figures are all 0">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="ofShard" id="6447" type="ShardNumber"/>
        <field name="generation" id="6400" type="Count"/>
        <field name="differences" id="6446" type="Count" description="Entries of the list SHARD_DIFFERENCES; 0 for a linked shard"/>
        <field name="held" id="6442" type="uint8" description="1: this shard holds its money until it is reconciled"/>
    </sbe:message>
    <sbe:message name="ListedDifference" id="165" sinceVersion="3" description="An entry of the list SHARD_DIFFERENCES">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Absent if it is unknown"/>
        <field name="differenceId" id="6443" type="Sequence"/>
        <field name="ownerName" id="5958" type="Name" description="Of the account, or the label of a reset"/>
        <field name="excess" id="6444" type="WideAmount" description="What the account still owes; negative for what it is owed"/>
    </sbe:message>
  <sbe:message name="ListedFreeze" id="97" sinceVersion="3" description="An entry of the list FREEZES">
    <field name="header" id="5000" type="reportHeader"/>
    <field name="participantId" id="453" type="Id"/>
    <field name="accountId" id="1" type="OptionalId"/>
  </sbe:message>
  <sbe:message name="ListedCapacity" id="98" sinceVersion="3" description="An entry of the list CAPACITY">
    <field name="header" id="5000" type="reportHeader"/>
    <field name="capacity" id="6303" type="Count"/>
    <field name="usage" id="6306" type="Count"/>
    <field name="fitting" id="6305" type="OptionalNumber" description="The highest value that every node's heap holds; absent until all have stated it"/>
    <field name="tightestMember" id="6307" type="OptionalNumber" description="The member with the least room, or one that has not stated it"/>
    <field name="capacityKind" id="6302" type="CapacityKind"/>
  </sbe:message>
  <sbe:message name="ListedDirectory" id="99" sinceVersion="3" description="The entry of the list DIRECTORY">
    <field name="header" id="5000" type="reportHeader"/>
    <field name="instrumentRevision" id="6308" type="Count" description="Rises when an instrument is amended, renamed or delisted"/>
    <field name="ownerRevision" id="6309" type="Count" description="Rises when a participant changes, a participant or an account is closed, or an API token is forgotten"/>
    <field name="nextInstrumentId" id="6310" type="OptionalId" description="An id that was never used. Absent if none is left, and for requesters that see neither all accounts nor all traders"/>
    <field name="nextParticipantId" id="6311" type="OptionalId" description="Likewise"/>
    <field name="nextAccountId" id="6312" type="OptionalId" description="Likewise"/>
  </sbe:message>

    <sbe:message name="ShardTransferReport" id="94" sinceVersion="2" description="A transfer to another shard was sent, has ended, or is listed">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="toShard" id="5950" type="ShardNumber"/>
        <field name="transferNumber" id="5955" type="Sequence"/>
        <field name="transferHash" id="5956" type="Hash64"/>
        <field name="sentTime" id="5968" type="TimeNs"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="decimals" id="5804" type="uint8"/>
        <field name="ownerName" id="5958" type="Name"/>
        <field name="accountName" id="5959" type="OptionalName"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus"/>
    </sbe:message>
    <sbe:message name="LiquidationReport" id="95" sinceVersion="3" description="The exchange closed a position or a part of it, without a trade">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="eventSeq" id="5064" type="Sequence" description="Of its ClosedOut, Deleveraged or PositionExpired event"/>
        <field name="price" id="44" type="Price"/>
        <field name="charge" id="6003" type="Amount" description="With CLOSE_OUT, what the account paid to the insurance fund, before any refund; else 0"/>
        <field name="positionCause" id="5848" type="PositionCause" description="CLOSE_OUT, DELEVERAGING or EXPIRY"/>
        <field name="change" id="5849" type="WideQuantity" description="Negative where a long was reduced"/>
        <field name="position" id="5828" type="WideQuantity" description="What is left"/>
    </sbe:message>
    <sbe:message name="SkippedReport" id="96" sinceVersion="3" description="Holds the number of a report that the client's schema version cannot express. Only the leader's egress makes it">
        <field name="header" id="5000" type="reportHeader"/>
    </sbe:message>
    <sbe:message name="NoteReport" id="87" sinceVersion="2" description="Answer to SessionNote, with all that the session keeps for its gateway">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="requestNumber" id="45" type="Count" description="Of the last RequestNumber; 0 before the first"/>
        <field name="restartEventSeq" id="5904" type="Count" description="Newest event when the numbers began with 1"/>
        <field name="mark" id="5900" type="Count" description="The last mark; 0 before the first"/>
        <field name="previousMark" id="5905" type="Count" description="The mark before this note"/>
        <field name="numbers" id="5901" type="int32"/>
        <field name="restart" id="141" type="uint8"/>
        <group name="parts" id="5902" dimensionType="groupSizeEncoding">
            <field name="part" id="5903" type="NotePart"/>
        </group>
    </sbe:message>
    <sbe:message name="MemoReport" id="166" sinceVersion="3" description="Answer to SessionMemo. It takes no number">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="firstOrderId" id="6502" type="Count" description="Orders that were entered after the memo was stored have this id or higher ones"/>
        <field name="memoSlot" id="6501" type="int32"/>
        <field name="reason" id="103" type="RejectReason" description="Why the text was not stored, or NONE"/>
        <group name="parts" id="5902" dimensionType="groupSizeEncoding" description="The text, if it was asked for">
            <field name="part" id="5903" type="NotePart"/>
        </group>
    </sbe:message>
    <sbe:message name="TradedValue" id="167" sinceVersion="3" description="Never sent alone: in a session that has had a memo, it comes last behind the execution report of an order whose fills were all made for such a session">
        <field name="valueLow" id="6503" type="int64" description="Price times quantity, summed over the order's fills: the low half of 128 bits of two's complement"/>
        <field name="valueHigh" id="6504" type="int64" description="The high half"/>
    </sbe:message>
    <sbe:message name="ReportNumber" id="88" sinceVersion="2" description="Never sent alone: it follows each report of a session that has had a note, except those of lists">
        <field name="number" id="34" type="Sequence" description="The first number that the report takes (FIX 34). Only a NoteReport takes more or fewer than one"/>
        <field name="eventSeq" id="5064" type="Count" description="Newest event: the report's own, if it has one"/>
    </sbe:message>
    <sbe:message name="RequestEcho" id="89" sinceVersion="2" description="Never sent alone: it follows a ReportNumber, and repeats the RequestNumber of the report's cause. The execution reports of one new order lack it">
        <field name="requestNumber" id="45" type="Count"/>
        <field name="orderId" id="37" type="OptionalOrderId" description="After an OrderCancelReject: the live order that the request named"/>
        <field name="ordStatus" id="39" type="OrdStatus" presence="optional" description="The status of that order"/>
        <field name="requestKind" id="372" type="uint8"/>
        <field name="requestText" id="5201" type="ClOrdText"/>
    </sbe:message>

    <sbe:message name="OpenRequest" id="54" sinceVersion="4" description="Client: an operator opens the market after a restore. Not sequenced, and valid under all versions of the rules. Answered by OpenAck, or by MessageReject with NOT_ALLOWED_IN_PHASE if it is open">
        <field name="keepOrders" id="6803" type="uint8" description="1 to keep the restored orders, 0 to cancel them"/>
    </sbe:message>

    <sbe:message name="OpenAck" id="55" sinceVersion="4" description="Exchange: the market has opened, or opens when the restored orders are cancelled">
        <field name="restoredOrders" id="6804" type="Count" description="Live orders when the request arrived"/>
        <field name="siteState" id="6802" type="SiteState"/>
    </sbe:message>

    <sbe:message name="Retirement" id="56" sinceVersion="4" description="Node: it has verified the signed mark of a later takeover. Not sequenced, and valid under all versions of the rules">
        <field name="clusterId" id="5020" type="Hash64"/>
        <field name="takeoverId" id="6800" type="Count"/>
        <field name="restoredSeq" id="6801" type="Count" description="The last event that the new site has restored"/>
    </sbe:message>
    <sbe:message name="MmpRequest" id="173" sinceVersion="4" description="Set, change or remove a market maker protection">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The protection of this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="The protection of this group. With neither, that of the whole account"/>
        <field name="quantityLimit" id="6901" type="OptionalDecimal" description="Triggers when bought plus sold reaches it. With no limit and no window, the protection is removed"/>
        <field name="netLimit" id="6902" type="OptionalDecimal" description="Triggers when the difference between bought and sold reaches it"/>
        <field name="windowMs" id="6903" type="OptionalMillis" description="For how many milliseconds fills are added up, from the first one"/>
        <field name="freezeMs" id="6904" type="OptionalMillis" description="For how many milliseconds protected orders are rejected after a trigger. Absent or 0: until a reset"/>
    </sbe:message>
    <sbe:message name="MmpGroupRequest" id="174" sinceVersion="4" description="Put an instrument into a group of market maker protection, or take it out">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="A group that has a protection. Without one, the instrument leaves its group"/>
    </sbe:message>
    <sbe:message name="MmpResetRequest" id="175" sinceVersion="4" description="End the freeze of market maker protections, and clear their counts">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Only the protections that cover this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="Only the protection of this group"/>
    </sbe:message>
    <sbe:message name="MmpReport" id="176" sinceVersion="4" description="A fill of this session triggered a market maker protection. The cancels follow">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The protection of this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="The protection of this group. With neither, that of the whole account"/>
        <field name="boughtQty" id="6905" type="Decimal" description="In the window, rounded down"/>
        <field name="soldQty" id="6906" type="Decimal"/>
        <field name="frozenUntil" id="6907" type="OptionalTimeNs" description="The end of the freeze. Absent if only a reset ends it"/>
        <field name="mmpLimit" id="6908" type="MmpLimit"/>
    </sbe:message>
    <sbe:message name="ListedMmp" id="177" sinceVersion="4" description="An entry of the list MMP">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="The protection of this instrument"/>
        <field name="mmpGroup" id="6900" type="OptionalName" description="The protection of this group. With neither, that of the whole account"/>
        <field name="quantityLimit" id="6901" type="OptionalDecimal"/>
        <field name="netLimit" id="6902" type="OptionalDecimal"/>
        <field name="windowMs" id="6903" type="OptionalMillis"/>
        <field name="freezeMs" id="6904" type="OptionalMillis"/>
        <field name="boughtQty" id="6905" type="Decimal" description="In the window, rounded down"/>
        <field name="soldQty" id="6906" type="Decimal"/>
        <field name="frozenUntil" id="6907" type="OptionalTimeNs" description="The end of the freeze. Absent if only a reset ends it"/>
        <field name="frozen" id="6909" type="uint8" description="1 while it rejects protected orders"/>
    </sbe:message>
    <sbe:message name="ListedMmpMember" id="178" sinceVersion="4" description="An instrument of a group in the list MMP. It follows its account's protections">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="mmpGroup" id="6900" type="OptionalName"/>
    </sbe:message>
    <sbe:message name="CalendarZoneRequest" id="179" sinceVersion="4" description="State the time zone of a calendar that has steps">
        <field name="header" id="5000" type="commandHeader"/>
        <field name="calendar" id="5632" type="Name" description="The name of the calendar"/>
        <field name="zone" id="6920" type="Description" description="Its name in the IANA database, or an offset such as +05:30; default: none"/>
    </sbe:message>
    <sbe:message name="ListedZone" id="180" sinceVersion="4" description="Precedes an instrument's steps in the list SCHEDULE, if its calendar has a time zone">
        <field name="header" id="5000" type="reportHeader"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="zone" id="6920" type="Description"/>
    </sbe:message>
</sbe:messageSchema>
