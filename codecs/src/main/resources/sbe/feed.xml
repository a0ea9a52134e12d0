<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="org.tallystick.codecs.feed" id="713" version="4" semanticVersion="0.5"
                   description="The public feed, and the requests that a feed process answers (docs/operating/feed.md)" byteOrder="littleEndian">
    <xi:include href="common-types.xml"/>
    <types>
        <composite name="messageHeader" description="Standard SBE header in front of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <enum name="ReaderFrame" encodingType="uint8" description="What a frame of a reader's TCP connection holds">
            <validValue name="REQUEST" description="From the reader: a ReaderRequest">1</validValue>
            <validValue name="CHALLENGE" description="The archive's kind of challenge, or its rejection">2</validValue>
            <validValue name="RESPONSE" description="From the reader: the answer to the challenge">3</validValue>
            <validValue name="WAIT" description="Nothing; the answer is being prepared">4</validValue>
            <validValue name="UNAVAILABLE" description="ASCII text: why this feed cannot answer now">5</validValue>
            <validValue name="GONE" description="int64: the first event that the history keeps">6</validValue>
            <validValue name="STATE" description="A saved state">7</validValue>
            <validValue name="PAST" description="OwnRecords from before the state; for DROP_COPY also later ones">8</validValue>
            <validValue name="END" description="Nothing; the past is complete">9</validValue>
            <validValue name="TRANSACTION" description="An OwnTransaction, its OwnRecords, then items with EntryChanged">10</validValue>
            <validValue name="RELAYED_REQUEST" description="From a binary gateway: a ReaderRequest that needs a key and its roles, even where keys are optional">11</validValue>
            <validValue name="REJECTED" sinceVersion="4" description="One byte: the RejectReason for a ReportsRequest">12</validValue>
        </enum>
        <enum name="ReaderRequestKind" encodingType="uint8" description="What a reader wants">
            <validValue name="MARKET_STATE" description="A saved MarketFeed of the whole market; needs the role view">1</validValue>
            <validValue name="READER_STATE" description="A saved ReaderState; needs the role view">2</validValue>
            <validValue name="FOLLOW" description="The market as a participant sees it: a state, its past, then transactions">3</validValue>
            <validValue name="ORDER" description="The reports of one order">4</validValue>
            <validValue name="OLDEST_STATE" description="A STATE frame with one int64: the last event of the oldest saved state; needs the role view">5</validValue>
            <validValue name="REPORTS" sinceVersion="4" description="Reports of one session, by its numbers. The request is a ReportsRequest">6</validValue>
            <validValue name="DROP_COPY" sinceVersion="4" description="A participant's reports: a DropCopyState, its past as for FOLLOW, then each new report in a PAST frame">7</validValue>
        </enum>
    </types>

    <!-- A packet is this message and then items. An item is a uint16 length and an SBE message of that length, of this schema or of events.xml. -->
    <sbe:message name="FeedPacket" id="1" description="Begins every packet of both streams">
        <field name="packetSeq" id="1" type="Count" description="Updates: the packet's number, from 1. A heartbeat or a snapshot: that of the last update that it includes"/>
        <field name="engineTime" id="2" type="TimeNs" description="Of the transaction of that update"/>
        <field name="clusterId" id="3" type="int64"/>
        <field name="part" id="4" type="int32" description="Place of the packet in its transaction or snapshot, from 0"/>
        <field name="last" id="5" type="uint8" description="1: the packet ends its transaction or snapshot"/>
    </sbe:message>
    <sbe:message name="EntryChanged" id="2" description="An entry is what one order displays at one place of a queue. A new one joins the end of its level">
        <field name="entryId" id="278" type="Sequence" description="(FIX 278) The WebSocket's entryID"/>
        <field name="price" id="270" type="Price"/>
        <field name="quantity" id="271" type="Quantity" description="What it displays now; 0 removes it"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="side" id="54" type="Side"/>
    </sbe:message>
    <sbe:message name="PublicTrade" id="3" description="A trade. What it took from the book comes as EntryChanged">
        <field name="tradeId" id="1003" type="OrderId"/>
        <field name="price" id="31" type="Price"/>
        <field name="quantity" id="32" type="Quantity"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="aggressor" id="2446" type="AggressorSide"/>
    </sbe:message>
    <sbe:message name="PublicBust" id="4" description="An operator cancelled a trade">
        <field name="tradeId" id="1003" type="OrderId"/>
        <field name="price" id="31" type="Price"/>
        <field name="quantity" id="32" type="Quantity"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="Bands" id="5" description="Bands and collar of a protected instrument, after each transaction that may have moved them">
        <field name="lowerBand" id="1148" type="OptionalPrice"/>
        <field name="upperBand" id="1149" type="OptionalPrice"/>
        <field name="lowerCollar" id="1" type="OptionalPrice"/>
        <field name="upperCollar" id="2" type="OptionalPrice"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="BookChecksum" id="6" description="Of a book as the items before this one leave it">
        <field name="checksum" id="1" type="int64" description="CRC-32 of price, quantity and number of entries of the ten best bids, then asks, each as int64"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="BookState" id="7" description="In a snapshot: begins a book, whose entries follow by priority">
        <field name="lastPrice" id="31" type="OptionalPrice"/>
        <field name="trades" id="1" type="Count"/>
        <field name="indicativePrice" id="2" type="OptionalPrice"/>
        <field name="indicativeVolume" id="3" type="Quantity"/>
        <field name="indicativeSurplus" id="4" type="int64"/>
        <field name="referencePrice" id="5" type="OptionalPrice"/>
        <field name="staticReferencePrice" id="6" type="OptionalPrice"/>
        <field name="tradedQty" id="7" type="WideQuantity"/>
        <field name="tradedNotional" id="8" type="WideAmount" description="Sum of price times quantity"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="phase" id="9" type="TradingPhase"/>
    </sbe:message>
    <sbe:message name="RecentTrade" id="8" description="In a snapshot: one of the last trades of a book, the oldest first">
        <field name="tradeId" id="1003" type="OrderId"/>
        <field name="price" id="31" type="Price"/>
        <field name="quantity" id="32" type="Quantity"/>
        <field name="engineTime" id="1" type="TimeNs"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="aggressor" id="2446" type="AggressorSide"/>
        <field name="busted" id="2" type="uint8"/>
    </sbe:message>
    <sbe:message name="NewerEvent" id="9" sinceVersion="3" description="The rest of its item is an event, or empty. The next item is its substitute: apply only one of the two">
        <field name="sinceVersion" id="1" type="uint16" description="The first schema version whose readers should use this one"/>
    </sbe:message>
    <sbe:message name="EventTime" id="10" sinceVersion="3" description="In a snapshot: the time of the events that follow, which gives the age of an external price">
        <field name="engineTime" id="1" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="DayState" id="11" sinceVersion="3" description="In a snapshot, after a book's recent trades, if those do not cover the UTC day of its last trade: that day's totals. Its DayRanks follow">
        <field name="day" id="1" type="int64" description="Days since 1970"/>
        <field name="firstTradeId" id="2" type="OrderId"/>
        <field name="previousTradeId" id="3" type="int64" description="The last trade before that day; 0 for none"/>
        <field name="previousClose" id="4" type="OptionalPrice" description="Its price"/>
        <field name="tradedQty" id="7" type="WideQuantity"/>
        <field name="tradedNotional" id="8" type="WideAmount"/>
        <field name="instrumentId" id="48" type="Id"/>
    </sbe:message>
    <sbe:message name="DayRank" id="12" sinceVersion="3" description="One of a day's first trades, lowest prices or highest prices, the best first. The later ones stand in after a bust">
        <field name="rank" id="1" type="int64" description="The trade's id, the price, or the negated price"/>
        <field name="price" id="31" type="Price"/>
        <field name="trades" id="2" type="Count" description="0 ends a list that is cut off: nothing is known from this rank on"/>
        <field name="instrumentId" id="48" type="Id"/>
        <field name="ranking" id="3" type="uint8" description="0 first, 1 lowest, 2 highest"/>
    </sbe:message>

    <!-- The TCP connection of a reader with a key. These messages have no SBE header. -->
    <sbe:message name="ReaderPrefix" id="20" description="Precedes each frame">
        <field name="length" id="1" type="int32" description="Bytes after this prefix"/>
        <field name="kind" id="2" type="ReaderFrame"/>
    </sbe:message>
    <sbe:message name="ReaderRequest" id="21" description="The one request of a connection">
        <field name="leastSeq" id="1" type="Count" description="The answer must include this event"/>
        <field name="greatestSeq" id="2" type="Count" description="A state of the whole market must include no later event. FOLLOW, ORDER and DROP_COPY: the reader's schema version, at least 4"/>
        <field name="fromSeq" id="3" type="Sequence" description="FOLLOW: the past is wanted from this event on"/>
        <field name="fromReportSeq" id="4" type="Count" description="FOLLOW: and only from this drop copy number on; 0 also asks for the events about money"/>
        <field name="orderId" id="37" type="OptionalOrderId" description="ORDER: one of the three ids"/>
        <field name="clOrdId" id="11" type="OptionalClOrdId"/>
        <field name="accountId" id="5" type="int32" description="ORDER: 0 for any of the participant's"/>
        <field name="participantId" id="6" type="int32" description="0 for that of the key; another needs the role view"/>
        <field name="kind" id="7" type="ReaderRequestKind"/>
        <field name="clOrdText" id="8" type="ClOrdText"/>
        <field name="publicKey" id="9" type="PublicKey" description="Empty for a reader without a key"/>
    </sbe:message>
    <sbe:message name="OwnRecord" id="22" description="Precedes a participant's report or event, on the wire and in the feed process's history">
        <field name="length" id="1" type="int32" description="Bytes of the record, this block included"/>
        <field name="checksum" id="2" type="int32" description="In the history: CRC-32C of the rest of the record"/>
        <field name="eventSeq" id="3" type="Sequence"/>
        <field name="engineTime" id="4" type="TimeNs"/>
        <field name="previous" id="5" type="int32" description="In the history: where the order's record before it begins; -1 for none"/>
        <field name="previousOfClOrdId" id="6" type="int32"/>
        <field name="previousOfText" id="7" type="int32"/>
        <field name="topic" id="8" type="uint8" description="Of an event. Meaningless for a report"/>
    </sbe:message>
    <sbe:message name="OwnTransaction" id="23" description="Begins what a participant may see of a transaction">
        <field name="lastSeq" id="1" type="Sequence"/>
        <field name="logPosition" id="2" type="LogPosition"/>
        <field name="engineTime" id="3" type="TimeNs"/>
        <field name="causeClientSeq" id="4" type="OptionalSequence" description="Absent unless the session is the participant's"/>
        <field name="causeSessionId" id="5" type="OptionalId"/>
        <field name="recordsLength" id="6" type="int32"/>
    </sbe:message>
    <sbe:message name="ReportsRequest" id="24" sinceVersion="4" description="A ReaderRequest of the kind REPORTS. Its length is the same, and so are the places of version, participant, kind and key">
        <field name="toReportSeq" id="1" type="Sequence" description="The session's report number after the last that is wanted"/>
        <field name="clientVersion" id="2" type="Count" description="The reader's schema version"/>
        <field name="knownLogPosition" id="3" type="Count" description="Of the last report that the reader has of this session; 0 if it has none"/>
        <field name="fromReportSeq" id="4" type="Sequence" description="The first that is wanted"/>
        <field name="knownClientSeq" id="10" type="Count" description="The greatest clientSeq in the reports that it has; 0 for none"/>
        <field name="sessionId" id="5005" type="Id" offset="48"/>
        <field name="participantId" id="6" type="int32" description="0 for that of the session"/>
        <field name="kind" id="7" type="ReaderRequestKind"/>
        <field name="publicKey" id="9" type="PublicKey" offset="93"/>
    </sbe:message>
    <sbe:message name="DropCopyState" id="25" sinceVersion="4" description="The STATE in the answer to DROP_COPY: where the past ends">
        <field name="eventSeq" id="1" type="Count" description="The last event of the past"/>
        <field name="lastReportSeq" id="2" type="Count" description="Its last drop copy number; 2^63 - 1 if the participant is closed, or not yet defined"/>
        <field name="clusterId" id="3" type="int64"/>
        <field name="generation" id="4" type="int64" description="Of the last restore; 0 for none"/>
    </sbe:message>
</sbe:messageSchema>
