<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="org.tallystick.codecs.snapshot" id="712" version="6" semanticVersion="0.7"
                   description="The complete state of the engine, in canonical order" byteOrder="littleEndian">
    <xi:include href="common-types.xml"/>
    <types>
        <composite name="messageHeader" description="Standard SBE header in front of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="orderRecordSize" description="Dimensions of the group of orders">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="numInGroup" primitiveType="uint16"/>
        </composite>
        <composite name="reportBytes" description="Bytes of reports">
            <type name="length" primitiveType="uint32" maxValue="1048576"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
    </types>

    <sbe:message name="SnapshotHeader" id="1" description="First message: genesis, clocks and counters">
        <field name="logPosition" id="1" type="LogPosition" description="Position of the last command applied"/>
        <field name="engineTime" id="2" type="TimeNs"/>
        <field name="eventSeq" id="3" type="Count" description="Last event given"/>
        <field name="runningHash" id="4" type="Hash64"/>
        <field name="nextOrderId" id="5" type="OrderId"/>
        <field name="nextTradeId" id="6" type="OrderId"/>
        <field name="timerFirings" id="7" type="Count"/>
        <field name="block" id="8" type="Count"/>
        <field name="blockHash" id="26" type="Hash64" description="Running hash at the end of the last block, 0 before the first"/>
        <field name="judgedBlock" id="27" type="Count" description="Latest block with a majority of hashes, or with none possible; 0 before the first"/>
        <field name="disputedBlock" id="28" type="Count" description="First block of a dispute that lasts, 0 if there is none"/>
        <field name="patienceNs" id="29" type="Count" description="What cancel-on-disconnect windows had counted at the last firing of the timer, 0 in clock mode FLOW"/>
        <field name="patienceTime" id="30" type="TimeNs" description="Engine time from which they count on"/>
        <field name="clusterId" id="9" type="Hash64"/>
        <field name="maxOpenOrders" id="10" type="Bound"/>
        <field name="maxFillsPerCommand" id="11" type="Bound"/>
        <field name="maxAuctionOrders" id="25" type="Bound"/>
        <field name="maxWorkPerStep" id="12" type="Bound"/>
        <field name="ringBytesPerSession" id="13" type="Bound"/>
        <field name="ringBytesTotal" id="14" type="Bound"/>
        <field name="maxInstruments" id="15" type="int32"/>
        <field name="maxParticipants" id="16" type="int32"/>
        <field name="maxAccounts" id="17" type="int32"/>
        <field name="maxSessions" id="18" type="int32"/>
        <field name="maxConnections" id="19" type="int32"/>
        <field name="shard" id="20" type="int32"/>
        <field name="rulesVersion" id="21" type="int32"/>
        <field name="clockMode" id="22" type="ClockMode"/>
        <field name="hasGenesis" id="23" type="uint8"/>
        <field name="operator" id="24" type="Name"/>
    </sbe:message>
    <sbe:message name="ParticipantRecord" id="2" description="In order of participant id">
        <field name="participantId" id="1" type="Id"/>
        <field name="roles" id="2" type="Roles"/>
        <field name="name" id="3" type="Name"/>
        <group name="represents" id="4" dimensionType="groupSizeEncoding">
            <field name="participantId" id="1" type="Id"/>
        </group>
    </sbe:message>
    <sbe:message name="AccountRecord" id="3" description="In order of account id">
        <field name="accountId" id="1" type="Id"/>
        <field name="participantId" id="2" type="Id"/>
        <field name="name" id="3" type="Name"/>
    </sbe:message>
    <sbe:message name="ConnectionRecord" id="4" description="In order of connection id">
        <field name="connectionId" id="1" type="int64"/>
        <field name="principal" id="2" type="Name"/>
    </sbe:message>
    <sbe:message name="SessionRecord" id="5" description="In order of session id; the session's ReportChunks follow it">
        <field name="nextClientSeq" id="1" type="Sequence"/>
        <field name="gapReportedTo" id="2" type="Count" description="Last clientSeq named as missing in answer to a message that came too early, 0 if none"/>
        <field name="nextReportSeq" id="3" type="Sequence"/>
        <field name="oldestReportSeq" id="4" type="Sequence"/>
        <field name="ringCapacityBytes" id="5" type="Count"/>
        <field name="attachId" id="6" type="Count" description="Of the current or the last attachment, 0 if there was none"/>
        <field name="token" id="7" type="Hash64"/>
        <field name="connectionId" id="8" type="int64" presence="optional" description="Absent if detached"/>
        <field name="supersededConnectionId" id="9" type="int64" presence="optional" description="Connection that the current or last attachment took the session from"/>
        <field name="negotiatedAttachId" id="10" type="Count" description="Greatest attach id negotiated, 0 if none"/>
        <field name="negotiatedToken" id="11" type="Hash64"/>
        <field name="negotiatedConnectionId" id="12" type="int64" presence="optional" description="Where it may be established; absent if it has ended"/>
        <field name="cancelWindowNs" id="13" type="Count"/>
        <field name="cancelDeadlineNs" id="18" type="int64" presence="optional" description="End of the cancel-on-disconnect window that is running, on its clock; absent if none is"/>
        <field name="sessionId" id="14" type="Id"/>
        <field name="participantId" id="15" type="Id"/>
        <field name="cancelOnDisconnect" id="16" type="CancelOnDisconnect"/>
        <field name="name" id="17" type="Name"/>
    </sbe:message>
    <sbe:message name="ReportChunk" id="6" description="Whole reports of a session's ring, oldest first: int32 length and message each">
        <field name="firstReportSeq" id="1" type="Sequence"/>
        <field name="sessionId" id="2" type="Id"/>
        <field name="count" id="3" type="int32"/>
        <data name="reports" id="4" type="reportBytes"/>
    </sbe:message>
    <sbe:message name="KeyRecord" id="40" sinceVersion="1" description="In order of keyId, after the sessions">
        <field name="keyId" id="5400" type="Id"/>
        <field name="participantId" id="453" type="OptionalId"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="client" id="5401" type="Name"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
        <field name="revoked" id="5404" type="uint8"/>
    </sbe:message>
    <sbe:message name="ConnectionKeyRecord" id="41" sinceVersion="1" description="A connection that proved a key, in order of connectionId; a key without a KeyRecord is a bootstrap key">
        <field name="connectionId" id="5120" type="Count"/>
        <field name="token" id="5002" type="Hash64"/>
        <field name="publicKey" id="5402" type="PublicKey"/>
    </sbe:message>
    <sbe:message name="SessionCounterRecord" id="42" sinceVersion="2" description="Before the sessions, unless their ids run from 1 to the last given without a gap">
        <field name="lastSessionId" id="1" type="Id" description="The id that was given last"/>
    </sbe:message>
    <sbe:message name="InstrumentRecord" id="7" description="In order of instrument id">
        <field name="tickSize" id="1" type="Price"/>
        <field name="lotSize" id="2" type="Quantity"/>
        <field name="minQty" id="3" type="Quantity"/>
        <field name="maxQty" id="4" type="Quantity"/>
        <field name="lastPrice" id="5" type="OptionalPrice"/>
        <field name="indicativePrice" id="6" type="OptionalPrice" description="As last published"/>
        <field name="indicativeVolume" id="7" type="Quantity"/>
        <field name="indicativeSurplus" id="8" type="Quantity"/>
        <field name="instrumentId" id="9" type="Id"/>
        <field name="priceDecimals" id="10" type="uint8"/>
        <field name="qtyDecimals" id="11" type="uint8"/>
        <field name="kind" id="12" type="InstrumentKind"/>
        <field name="phase" id="13" type="TradingPhase"/>
        <field name="auctionDirty" id="14" type="uint8" description="1: the book changed since the indicative was published"/>
        <field name="symbol" id="15" type="Symbol"/>
        <field name="description" id="16" type="Description"/>
    </sbe:message>
    <sbe:message name="OrderChunk" id="8" description="Resting orders of one instrument: buys from the best price down, then sells from the best up, each level in priority">
        <field name="instrumentId" id="1" type="Id"/>
        <group name="orders" id="2" dimensionType="orderRecordSize">
            <field name="orderId" id="1" type="OrderId"/>
            <field name="clOrdId" id="2" type="ClOrdId"/>
            <field name="price" id="3" type="Price"/>
            <field name="leavesQty" id="4" type="Quantity"/>
            <field name="cumQty" id="5" type="Quantity"/>
            <field name="accountId" id="6" type="Id"/>
            <field name="sessionId" id="7" type="Id"/>
            <field name="side" id="8" type="Side"/>
            <field name="ordType" id="9" type="OrdType"/>
            <field name="timeInForce" id="10" type="TimeInForce"/>
            <field name="flags" id="11" type="OrderFlags"/>
        </group>
    </sbe:message>
    <sbe:message name="TermsChunk" id="14" sinceVersion="1" description="Consecutive orders with attributes, in their place among the OrderChunks. Orders outside the book follow those in it, queue by queue">
        <field name="instrumentId" id="1" type="Id"/>
        <group name="orders" id="2" dimensionType="orderRecordSize">
            <field name="orderId" id="1" type="OrderId"/>
            <field name="clOrdId" id="2" type="ClOrdId"/>
            <field name="price" id="3" type="OptionalPrice"/>
            <field name="leavesQty" id="4" type="Quantity"/>
            <field name="cumQty" id="5" type="Quantity"/>
            <field name="accountId" id="6" type="Id"/>
            <field name="sessionId" id="7" type="Id"/>
            <field name="side" id="8" type="Side"/>
            <field name="ordType" id="9" type="OrdType"/>
            <field name="timeInForce" id="10" type="TimeInForce"/>
            <field name="flags" id="11" type="OrderFlags"/>
            <field name="terms" id="12" type="orderTerms"/>
        </group>
    </sbe:message>
    <sbe:message name="AliasChunk" id="11" description="Earlier client order ids of replaced orders: order by order, each oldest first">
        <group name="aliases" id="1" dimensionType="orderRecordSize">
            <field name="orderId" id="1" type="OrderId"/>
            <field name="clOrdId" id="2" type="ClOrdId"/>
        </group>
    </sbe:message>
    <sbe:message name="TextAliasRecord" id="15" sinceVersion="1" description="A text id that an order had: in the order of the orders, each oldest first">
        <field name="orderId" id="1" type="OrderId"/>
        <field name="clOrdText" id="2" type="ClOrdText"/>
    </sbe:message>
    <sbe:message name="TaggedTermsRecord" id="18" sinceVersion="2" description="The tagged attributes of an order that has any; in the order of the orders">
        <field name="orderId" id="1" type="OrderId"/>
        <group name="terms" id="2" dimensionType="groupSizeEncoding">
            <field name="term" id="1" type="taggedTerm"/>
        </group>
    </sbe:message>
    <sbe:message name="WorkRecord" id="9" description="Pending work, oldest first">
        <field name="nextOrderId" id="2" type="OrderId" description="Order to visit next, 0 if none"/>
        <field name="endOrderId" id="3" type="OrderId" description="Orders from this one on are not reached"/>
        <field name="affected" id="4" type="Count"/>
        <field name="massCancelId" id="5" type="OptionalClOrdId"/>
        <field name="accountId" id="7" type="OptionalId"/>
        <field name="sessionId" id="8" type="OptionalId"/>
        <field name="instrumentId" id="9" type="OptionalId"/>
        <field name="kind" id="10" type="uint8" description="1 mass cancel, 2 expiry, 3 cancel-on-disconnect"/>
        <field name="started" id="12" type="uint8" description="1: it has begun"/>
        <field name="side" id="11" type="Side" presence="optional"/>
    </sbe:message>
    <sbe:message name="BacklogRecord" id="16" sinceVersion="1" description="An instrument with work that the timer continues; in order of instrument id">
        <field name="instrumentId" id="1" type="Id"/>
        <field name="expiries" id="2" type="uint8" description="1: due orders are left"/>
        <field name="cascade" id="3" type="uint8" description="1: triggered orders are left"/>
    </sbe:message>
    <sbe:message name="SelfTradeDefaultRecord" id="17" sinceVersion="1" description="A participant whose default is not CANCEL_RESTING; in order of participant id">
        <field name="participantId" id="1" type="Id"/>
        <field name="selfTradePrevention" id="2" type="SelfTradePrevention"/>
    </sbe:message>
    <sbe:message name="AlertCounterRecord" id="45" sinceVersion="1" description="Only if an alert was ever set">
        <field name="lastAlertId" id="1" type="Sequence"/>
    </sbe:message>
    <sbe:message name="AlertRecord" id="46" sinceVersion="1" description="By participant id, then alert id">
        <field name="alert" id="1" type="alertState"/>
    </sbe:message>
    <sbe:message name="RequestKeyRecord" id="47" sinceVersion="1" description="A remembered request; oldest first">
        <field name="keyHigh" id="1" type="Hash64"/>
        <field name="keyLow" id="2" type="Hash64"/>
        <field name="bodyHash" id="3" type="Hash64"/>
        <field name="firstTime" id="4" type="TimeNs"/>
        <field name="eventSeq" id="5" type="OptionalSequence"/>
        <field name="createdId" id="6" type="OptionalSequence" description="Order or alert"/>
        <field name="participantId" id="7" type="Id"/>
        <field name="refTemplateId" id="8" type="Id"/>
        <field name="reason" id="9" type="RejectReason"/>
    </sbe:message>
    <sbe:message name="ReferenceChunk" id="72" sinceVersion="3" description="Ranges of booked payment references; by participant id, the least recently used first">
        <field name="participantId" id="453" type="Id"/>
        <group name="ranges" id="6101" dimensionType="groupSizeEncoding">
            <field name="firstReference" id="6016" type="Sequence"/>
            <field name="lastReference" id="6017" type="Sequence"/>
            <field name="lastUsed" id="6018" type="TimeNs"/>
        </group>
    </sbe:message>
    <sbe:message name="ClockResetsRecord" id="80" sinceVersion="3" description="Only where engine time was set back">
        <field name="resets" id="6423" type="int32"/>
        <field name="loweredHorizon" id="6424" type="TimeNs" description="The latest horizon of API tokens that a reset has lowered, or 0"/>
    </sbe:message>
    <sbe:message name="FrameJoiningRecord" id="73" sinceVersion="3" description="Only where joining is off">
        <field name="joining" id="6209" type="FrameJoining"/>
    </sbe:message>
    <sbe:message name="RestoreRecord" id="79" sinceVersion="3" description="One for each restore, the oldest first">
        <field name="generation" id="6400" type="Count"/>
        <field name="restoreSeq" id="6403" type="Count"/>
        <field name="skippedTradeId" id="6405" type="Count" description="The first trade id that was skipped. TradeChunk numbers its trades as if none had been"/>
    </sbe:message>
    <sbe:message name="RestoreMarkerRecord" id="86" sinceVersion="3" description="Only between a restore's log entry and the next term">
        <field name="markerTime" id="6406" type="int64" description="Log time, in ns since the epoch"/>
        <field name="isShard" id="6407" type="uint8"/>
    </sbe:message>
  <sbe:message name="IdRunRecord" id="74" sinceVersion="3" description="Equal words of a set of ids, with a bit for each id">
    <field name="bits" id="6316" type="int64"/>
    <field name="firstWord" id="6317" type="int32"/>
    <field name="words" id="6318" type="int32"/>
    <field name="idSet" id="6319" type="uint8" description="0: delisted instruments; 1: closed participants; 2: closed accounts; 3: former operators"/>
  </sbe:message>
  <sbe:message name="DirectoryRecord" id="75" sinceVersion="3" description="Only where a definition was changed or removed">
    <field name="instrumentRevision" id="6308" type="Count"/>
    <field name="ownerRevision" id="6309" type="Count"/>
    <field name="lastKeyId" id="6320" type="int32"/>
    <field name="lastTokenChange" id="6321" type="int32"/>
  </sbe:message>
  <sbe:message name="TokenHorizonRecord" id="76" sinceVersion="3" description="API tokens created up to this time may have been forgotten, and are not registered">
    <field name="created" id="5421" type="TimeNs"/>
    <field name="participantId" id="453" type="int32" description="0 for participants that are yet to be defined"/>
  </sbe:message>
  <sbe:message name="FreezeRecord" id="77" sinceVersion="3" description="By participant and account">
    <field name="participantId" id="453" type="Id"/>
    <field name="accountId" id="1" type="OptionalId"/>
  </sbe:message>
  <sbe:message name="MemoryRecord" id="78" sinceVersion="3" description="The MemoryStatement of an open connection">
    <field name="connectionId" id="5120" type="int64"/>
    <field name="memberCount" id="5133" type="int32"/>
    <group name="capacities" id="6304" dimensionType="groupSizeEncoding">
      <field name="fitting" id="6305" type="Count"/>
    </group>
  </sbe:message>
    <sbe:message name="BlockHashesRecord" id="12" description="Hashes of a block that members stated; in order of block">
        <field name="block" id="1" type="Sequence"/>
        <field name="memberCount" id="2" type="int32"/>
        <group name="hashes" id="3" dimensionType="groupSizeEncoding">
            <field name="hash" id="1" type="Hash64"/>
            <field name="memberId" id="2" type="Member"/>
        </group>
    </sbe:message>
    <sbe:message name="MemberRecord" id="13" description="A member that was compared; in order of member id">
        <field name="judgedBlock" id="1" type="Sequence" description="Latest block by which it was judged"/>
        <field name="divergedBlock" id="2" type="Count" description="First block from which it differs, 0 if it agrees"/>
        <field name="memberId" id="3" type="Member"/>
    </sbe:message>
    <sbe:message name="SharesRecord" id="50" sinceVersion="2" description="Only if the quotas differ from the defaults">
        <field name="reservePercent" id="5642" type="Decimal"/>
        <field name="guaranteedPercent" id="5643" type="Decimal"/>
    </sbe:message>
    <sbe:message name="ProtectionRecord" id="51" sinceVersion="2" description="In order of instrument id">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="collar" id="5627" type="OptionalPercent"/>
        <field name="dynamicBand" id="5628" type="OptionalPercent"/>
        <field name="staticBand" id="5629" type="OptionalPercent"/>
        <field name="minTicks" id="5630" type="OptionalId"/>
        <field name="auctionSeconds" id="5626" type="OptionalSeconds"/>
        <field name="randomEndSeconds" id="5631" type="OptionalSeconds"/>
        <field name="referencePrice" id="5652" type="OptionalPrice"/>
        <field name="staticReferencePrice" id="5653" type="OptionalPrice"/>
    </sbe:message>
    <sbe:message name="CalendarChunk" id="52" sinceVersion="2" description="Steps of a calendar; by name, then by time">
        <field name="calendar" id="5632" type="Name"/>
        <group name="steps" id="5634" dimensionType="groupSizeEncoding">
            <field name="stepTime" id="5635" type="TimeNs"/>
            <field name="randomEndSeconds" id="5631" type="OptionalSeconds"/>
            <field name="phase" id="625" type="TradingPhase"/>
        </group>
    </sbe:message>
    <sbe:message name="ScheduleRecord" id="53" sinceVersion="2" description="An instrument with a calendar, or in an auction that ends by itself; in order of instrument id">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="doneTime" id="5669" type="OptionalTimeNs" description="Steps up to this time were taken or skipped"/>
        <field name="movedStepTime" id="5670" type="OptionalTimeNs" description="The step that an operator moved"/>
        <field name="movedTo" id="5637" type="OptionalTimeNs"/>
        <field name="auctionEndTime" id="5671" type="OptionalTimeNs"/>
        <field name="randomEndSeconds" id="5631" type="OptionalSeconds" description="Of that auction"/>
        <field name="prolonged" id="5672" type="uint8"/>
        <field name="held" id="5673" type="uint8" description="1: an operator halted it"/>
        <field name="calendar" id="5632" type="OptionalName"/>
        <field name="takenPhase" id="5699" type="TradingPhase" presence="optional" description="Of the last step that it took"/>
    </sbe:message>
    <sbe:message name="LimitsRecord" id="54" sinceVersion="2" description="The limits of an owner for one instrument or all, with what cannot be counted from the live orders; by participant, scope, owner and instrument">
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="dayQuantity" id="5674" type="Count"/>
        <field name="dayValue" id="5675" type="Count"/>
        <field name="dayEndTime" id="5676" type="TimeNs"/>
        <field name="netSold" id="5677" type="int64" description="Sold less bought since the holding was stated"/>
        <field name="holdingTradeId" id="5678" type="OrderId" description="The first trade that counts for it"/>
        <field name="spentTokens" id="5679" type="Count" description="Of the message rate, in 10^-9 messages"/>
        <field name="tokenTime" id="5680" type="TimeNs"/>
        <field name="dayStartHour" id="5641" type="OptionalHour"/>
        <group name="limits" id="5681" dimensionType="groupSizeEncoding">
            <field name="limitKind" id="5638" type="LimitKind"/>
            <field name="limitValue" id="5639" type="OptionalDecimal"/>
            <field name="permission" id="5640" type="Permission" presence="optional"/>
        </group>
    </sbe:message>
    <sbe:message name="ValuePriceRecord" id="55" sinceVersion="2" description="The price at which limits count an order that has none; by instrument, pegs first, each in order of entry">
        <field name="orderId" id="37" type="OrderId"/>
        <field name="price" id="44" type="Price"/>
    </sbe:message>
    <sbe:message name="TraderStatusRecord" id="56" sinceVersion="2" description="Who is blocked or killed; by participant, scope and owner">
        <field name="participantId" id="453" type="Id"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="status" id="5651" type="TraderStatus"/>
    </sbe:message>
    <sbe:message name="CancelJobRecord" id="57" sinceVersion="2" description="An unfinished MassCancelRequest or kill, in the order of their turns">
        <field name="massCancelId" id="11" type="OptionalClOrdId"/>
        <field name="cancelled" id="5647" type="Count"/>
        <field name="tooLate" id="5648" type="Count"/>
        <field name="participantId" id="453" type="OptionalId"/>
        <field name="accountId" id="1" type="OptionalId"/>
        <field name="targetSessionId" id="5621" type="OptionalId"/>
        <field name="instrumentId" id="48" type="OptionalId"/>
        <field name="side" id="54" type="Side" presence="optional"/>
        <field name="sessionId" id="5005" type="Id"/>
        <field name="reason" id="5006" type="CancelReason"/>
        <field name="nextOrderId" id="5682" type="OrderId" description="Order to visit next; 0 if none is left of its account"/>
        <field name="endOrderId" id="5683" type="OrderId" description="Orders from this one on are not reached"/>
        <field name="visitedAccountId" id="5684" type="Id" description="The account whose orders it visits"/>
    </sbe:message>
    <sbe:message name="TradeChunk" id="58" sinceVersion="2" description="Recent trades, oldest first; the last has the newest trade id">
        <field name="firstTradeId" id="5685" type="OrderId"/>
        <group name="trades" id="5686" dimensionType="groupSizeEncoding">
            <field name="price" id="44" type="Price"/>
            <field name="quantity" id="32" type="Quantity" description="Negative where it was busted"/>
            <field name="buyOrderId" id="5663" type="OrderId"/>
            <field name="sellOrderId" id="5664" type="OrderId"/>
            <field name="buyClOrdId" id="5665" type="ClOrdId"/>
            <field name="sellClOrdId" id="5666" type="ClOrdId"/>
            <field name="buyAccountId" id="5667" type="Id"/>
            <field name="sellAccountId" id="5668" type="Id"/>
            <field name="buySessionId" id="5687" type="Id"/>
            <field name="sellSessionId" id="5688" type="Id"/>
            <field name="buyFee" id="5837" type="Amount"/>
            <field name="sellFee" id="5838" type="Amount"/>
            <field name="instrumentId" id="48" type="Id"/>
        </group>
    </sbe:message>

    <sbe:message name="DefaultedTradesRecord" id="98" sinceVersion="4" description="The trades of the preceding TradeChunk after which one of their accounts left a loss unpaid">
        <field name="tradeBits" id="6712" type="int64" description="A bit for each, the lowest for the first"/>
    </sbe:message>
    <sbe:message name="CountedPriceRecord" id="105" sinceVersion="6" description="A trade of the preceding TradeChunk that lay beyond a price band, and the edge at which it counts; oldest first">
        <field name="tradeId" id="1003" type="OrderId"/>
        <field name="price" id="44" type="Price"/>
    </sbe:message>
    <sbe:message name="AssetRecord" id="59" sinceVersion="2" description="In order of asset id; its balances follow">
        <field name="assetId" id="5806" type="Id"/>
        <field name="decimals" id="5804" type="uint8"/>
        <field name="symbol" id="55" type="Symbol"/>
        <field name="total" id="5862" type="Amount" description="What came in, less what went out"/>
        <field name="fees" id="5863" type="Amount"/>
        <field name="commonPool" id="5864" type="Amount"/>
    </sbe:message>
    <sbe:message name="BalanceChunk" id="60" sinceVersion="2" description="Balances of the preceding asset, by account id. Holds are recomputed from the orders">
        <group name="balances" id="5798" dimensionType="groupSizeEncoding">
            <field name="accountId" id="1" type="Id"/>
            <field name="balance" id="5823" type="Amount" description="Cash and hold together"/>
        </group>
    </sbe:message>

    <sbe:message name="DebtRecord" id="97" sinceVersion="4" description="An account's debt, after the balances of its asset">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="48" type="OptionalId" description="Whose fund is owed; absent for the common fund"/>
        <field name="debt" id="6706" type="Amount"/>
    </sbe:message>
    <sbe:message name="ClearingRecord" id="61" sinceVersion="2" description="In order of instrument id, after all assets; its positions follow">
        <field name="instrumentId" id="48" type="Id"/>
        <field name="clearing" id="5805" type="clearingTerms"/>
        <field name="markPrice" id="5816" type="OptionalPrice"/>
        <field name="indexPrice" id="5817" type="OptionalPrice"/>
        <field name="lastPx" id="31" type="OptionalPrice" description="Of the last trade that the liquidation account had no part in"/>
        <field name="lastRunTime" id="5865" type="TimeNs"/>
        <field name="fundingSince" id="5866" type="TimeNs"/>
        <field name="premiumTime" id="5867" type="TimeNs" description="Until when the premium is added up"/>
        <field name="premium" id="5868" type="WideAmount" description="Sum of mark less index, in ticks, times nanoseconds"/>
        <field name="pool" id="5818" type="Amount"/>
        <field name="expired" id="5821" type="uint8"/>
        <group name="tiers" id="5799" dimensionType="groupSizeEncoding" description="Margin tiers of a derivative, ascending; the first is from 0">
            <field name="fromValue" id="5800" type="Amount"/>
            <field name="initialPpm" id="5801" type="Ppm"/>
            <field name="maintenancePpm" id="5802" type="Ppm"/>
        </group>
    </sbe:message>
    <sbe:message name="PositionChunk" id="62" sinceVersion="2" description="Positions of the instrument before it that are not 0 or are unsettled, by account id; 0 is the liquidation account">
        <group name="positions" id="5797" dimensionType="groupSizeEncoding">
            <field name="accountId" id="1" type="int32"/>
            <field name="lots" id="5869" type="WideQuantity"/>
            <field name="settledValue" id="5850" type="WideAmount"/>
            <field name="cost" id="5831" type="WideAmount"/>
        </group>
    </sbe:message>
    <sbe:message name="SafeguardsRecord" id="70" sinceVersion="3" description="Under version 4 of the rules, it follows the positions of each derivative">
        <field name="anchorPrice" id="6004" type="OptionalPrice" description="The latest index or given mark price"/>
        <field name="anchorTime" id="6005" type="OptionalTimeNs"/>
        <field name="heldPrice" id="6006" type="OptionalPrice" description="The price that the guard rejected last, until another is accepted"/>
        <field name="maxJump" id="6002" type="OptionalPercent"/>
        <field name="maxPriceAgeMs" id="6001" type="OptionalMillis"/>
        <field name="heldKind" id="6007" type="OutsidePrice" presence="optional"/>
        <field name="budget" id="6008" type="OptionalAmount" description="For liquidation orders, in one UTC day"/>
        <field name="spent" id="6015" type="Amount" description="On the day below"/>
        <field name="spentDay" id="6019" type="Count" description="Days since the Unix epoch"/>
        <field name="bookPremium" id="6020" type="WideAmount" description="Sum of mark less anchor, in ticks, times nanoseconds"/>
    </sbe:message>

    <sbe:message name="SettlementTermsRecord" id="96" sinceVersion="4" description="Follows the SafeguardsRecord of a derivative under version 5 of the rules">
        <field name="liquidationFeePpm" id="6700" type="OptionalPpm" description="On the liquidated value. Absent where the insurance fund keeps the whole charge"/>
        <field name="fundingPeriodMs" id="6701" type="OptionalMillis" description="The time in which the whole premium is paid. Absent for a future, and where funding follows version 4 of the rules"/>
        <field name="fundingIntervalMs" id="6702" type="OptionalMillis" description="Between scheduled fundings; absent without a schedule"/>
        <field name="basisPpm" id="6703" type="OptionalPpm" description="What a future's anchor adds to each new index price; absent for none"/>
        <field name="nextFundingTime" id="6704" type="OptionalTimeNs" description="Absent while no funding is scheduled"/>
        <field name="nextFundingRate" id="6705" type="OptionalRate" description="What longs pay then, if prices and phase stay as they are"/>
    </sbe:message>
    <sbe:message name="PositionSessionChunk" id="71" sinceVersion="3" description="Follows it: the session that traded last in each position, by account id">
        <group name="sessions" id="6100" dimensionType="groupSizeEncoding">
            <field name="accountId" id="1" type="Id"/>
            <field name="sessionId" id="5005" type="Id"/>
        </group>
    </sbe:message>
    <sbe:message name="FeeRatesRecord" id="63" sinceVersion="2" description="In order of participant id">
        <field name="participantId" id="453" type="Id"/>
        <field name="makerFeePpm" id="5812" type="OptionalPpm"/>
        <field name="takerFeePpm" id="5813" type="OptionalPpm"/>
    </sbe:message>
    <sbe:message name="GatewayNumbersRecord" id="64" sinceVersion="2" description="Of each session that has had a note, in order of session id">
        <field name="nextNumber" id="34" type="Sequence"/>
        <field name="requestNumber" id="45" type="Count"/>
        <field name="restartEventSeq" id="5904" type="Count"/>
        <field name="mark" id="5900" type="Count"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="TokenRecord" id="65" sinceVersion="2" description="In the order of their last changes">
        <field name="created" id="5421" type="TimeNs"/>
        <field name="change" id="5423" type="Id"/>
        <field name="participantId" id="453" type="Id"/>
        <field name="roles" id="5403" type="KeyRoles"/>
        <field name="sha256" id="5420" type="TokenHash"/>
        <field name="label" id="5422" type="Description"/>
        <field name="revoked" id="5404" type="uint8"/>
    </sbe:message>

    <sbe:message name="ShardLinkRecord" id="67" sinceVersion="2" description="Of each linked shard, by number. Its sums and its transfers follow it">
        <field name="otherShard" id="5952" type="ShardNumber"/>
        <field name="otherClusterId" id="5953" type="Hash64"/>
        <field name="endedNumber" id="5961" type="Count"/>
        <field name="takenNumber" id="5962" type="Count"/>
        <field name="transferHash" id="5956" type="Hash64"/>
        <field name="transferStatus" id="5957" type="ShardTransferStatus"/>
    </sbe:message>

    <sbe:message name="ShardSumsRecord" id="68" sinceVersion="2" description="Of each asset that has moved to or from that shard, by id">
        <field name="assetId" id="5806" type="Id"/>
        <field name="sent" id="5963" type="WideAmount"/>
        <field name="returned" id="5964" type="WideAmount"/>
        <field name="received" id="5965" type="WideAmount"/>
    </sbe:message>

    <sbe:message name="ShardTransferRecord" id="69" sinceVersion="2" description="Of each transfer in flight to that shard, the oldest first">
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="Id"/>
        <field name="toAccountId" id="5809" type="Id"/>
        <field name="amount" id="5807" type="Amount"/>
        <field name="reference" id="5808" type="OptionalClOrdId"/>
        <field name="sentTime" id="5968" type="TimeNs"/>
        <field name="sessionId" id="5005" type="Id"/>
    </sbe:message>
    <sbe:message name="ShardGenerationRecord" id="81" sinceVersion="3" description="Follows the link to a shard that was restored">
        <field name="otherGeneration" id="6440" type="Count"/>
    </sbe:message>
    <sbe:message name="MoneyHoldRecord" id="82" sinceVersion="3" description="If money is held, or a difference was ever listed">
        <field name="differenceId" id="6443" type="Count" description="The last that was assigned"/>
        <field name="held" id="6442" type="uint8"/>
    </sbe:message>
    <sbe:message name="ShardDifferenceRecord" id="83" sinceVersion="3" description="By id">
        <field name="assetId" id="5806" type="Id"/>
        <field name="accountId" id="1" type="OptionalId" description="Absent if it is unknown"/>
        <field name="differenceId" id="6443" type="Sequence"/>
        <field name="ownerName" id="5958" type="Name" description="Of the account, or the label of a reset"/>
        <field name="excess" id="6444" type="WideAmount" description="What the account still owes; negative for what it is owed"/>
        <field name="participantId" id="453" type="OptionalId" description="Whose money it holds"/>
    </sbe:message>
    <sbe:message name="MemoRecord" id="90" sinceVersion="3" description="By session and slot. A session that has had a memo always has slot 0">
        <field name="firstOrderId" id="6502" type="Count"/>
        <field name="sessionId" id="1" type="Id"/>
        <field name="memoSlot" id="6501" type="int32"/>
        <group name="parts" id="5902" dimensionType="groupSizeEncoding">
            <field name="part" id="5903" type="NotePart"/>
        </group>
    </sbe:message>
    <sbe:message name="TradedValueRecord" id="91" sinceVersion="3" description="Of a live order, by its id">
        <field name="orderId" id="37" type="OrderId"/>
        <field name="valueLow" id="6503" type="int64"/>
        <field name="valueHigh" id="6504" type="int64"/>
    </sbe:message>
    <sbe:message name="BudgetRecord" id="92" sinceVersion="4" description="What all participants share of the work budget; only if one of its values is not 0">
        <field name="turnUnits" id="6600" type="Count" description="Of pegs and stops, since the last timer event"/>
        <field name="dueEvents" id="6601" type="Count" description="Of expiries, triggers, scheduled steps and timed marks, since the last timer event"/>
        <field name="firstInstrumentId" id="6602" type="int32" description="Where the cascades of the next timer event begin"/>
    </sbe:message>
    <sbe:message name="WorkUsageRecord" id="93" sinceVersion="4" description="A participant that has used some of the work budget; in order of participant id">
        <field name="debt" id="6603" type="Count" description="Units of its commands that timer events have not refilled yet"/>
        <field name="turnUnits" id="6600" type="Count" description="Of its pegs and stops, since the last timer event began"/>
        <field name="participantId" id="453" type="Id"/>
    </sbe:message>
    <sbe:message name="UncrossRecord" id="94" sinceVersion="4" description="An uncross that timer events continue; in order of instrument id">
        <field name="price" id="44" type="Price"/>
        <field name="instrumentId" id="1" type="Id"/>
        <field name="nextPhase" id="6604" type="TradingPhase" presence="optional" description="The phase that follows it"/>
        <field name="phaseReason" id="6605" type="PhaseReason" presence="optional"/>
    </sbe:message>
    <sbe:message name="UncrossSlicesRecord" id="100" sinceVersion="5" description="Follows the UncrossRecord of an uncross that still trades icebergs slice by slice">
        <field name="slices" id="6606" type="Count" description="How many more it may refresh"/>
        <field name="instrumentId" id="1" type="Id"/>
    </sbe:message>
    <sbe:message name="WaitingChangeRecord" id="101" sinceVersion="5" description="What waits for the end of an uncross to change an order; after the UncrossRecord, oldest first">
        <field name="orderId" id="37" type="OrderId"/>
        <field name="reducedQty" id="6607" type="Count" description="The sum of the reduces that wait"/>
        <field name="cancelReason" id="6608" type="CancelReason" presence="optional" description="Of the first cancel that waits"/>
        <field name="followsPosition" id="6609" type="uint8" description="1 if the order has yet to follow its position"/>
    </sbe:message>
    <sbe:message name="AuctionRankRecord" id="103" sinceVersion="6" description="A market order with a worst price in an unfinished uncross; after the UncrossRecord, buys first, by rank">
        <field name="orderId" id="37" type="OrderId"/>
        <field name="worstPrice" id="6610" type="Price"/>
    </sbe:message>
    <sbe:message name="HoldRoundingRecord" id="107" sinceVersion="6" description="The first order id after the upgrade to version 7 of the rules; earlier orders round their hold for each lot">
        <field name="orderId" id="37" type="OrderId"/>
    </sbe:message>
    <sbe:message name="FeeRemainderRecord" id="104" sinceVersion="6" description="What rounding has left over from an order's fills, in parts of which 2,000,000 are the asset's smallest unit; by order id">
        <field name="orderId" id="37" type="OrderId"/>
        <field name="prepaid" id="6611" type="int32" description="What its fees were rounded up by"/>
        <field name="accrued" id="6612" type="int32" description="What its rebates were rounded down by"/>
    </sbe:message>
    <sbe:message name="GivenMarkRecord" id="102" sinceVersion="5" description="A derivative whose mark price was given since its last index price; after its SafeguardsRecord">
        <field name="instrumentId" id="1" type="Id"/>
    </sbe:message>
    <sbe:message name="DeferredTrailRecord" id="95" sinceVersion="4" description="A trailing stop that has yet to follow a trade; by instrument id, then order id">
        <field name="orderId" id="37" type="OrderId"/>
        <field name="price" id="44" type="Price" description="The best trade price"/>
    </sbe:message>
    <sbe:message name="SnapshotFooter" id="10" description="Last message: what must have been read">
        <field name="participants" id="1" type="Count"/>
        <field name="accounts" id="2" type="Count"/>
        <field name="connections" id="3" type="Count"/>
        <field name="sessions" id="4" type="Count"/>
        <field name="reports" id="5" type="Count"/>
        <field name="instruments" id="6" type="Count"/>
        <field name="orders" id="7" type="Count"/>
        <field name="aliases" id="10" type="Count"/>
        <field name="works" id="8" type="Count"/>
        <field name="blocks" id="11" type="Count" description="Blocks with hashes"/>
        <field name="members" id="12" type="Count" description="Members that were compared"/>
        <field name="hash" id="9" type="Hash64" description="XXH64 over all messages before, chained"/>
    </sbe:message>
    <sbe:message name="EventStreamState" id="20" description="First message of a node's snapshot, before the engine's: where its event stream stood">
        <field name="position" id="1" type="Count" description="Archive position after the last frame"/>
    </sbe:message>

    <sbe:message name="TaggedTermTypes" id="99" sinceVersion="2" description="Never written. The generator skips an enumeration that no message has, so this one has those of the tagged attributes">
        <field name="contingencyType" id="1" type="ContingencyType"/>
    </sbe:message>

    <sbe:message name="SiteRecord" id="87" sinceVersion="4" description="Only while the site is not open, or after a takeover">
        <field name="takeoverId" id="6800" type="Count" description="Of the latest takeover in this history, 0 for none"/>
        <field name="siteState" id="6802" type="SiteState"/>
    </sbe:message>
    <sbe:message name="EntryChunk" id="84" sinceVersion="4" description="The entry ids of the orders just before it, unless all are 0">
        <group name="entries" id="1" dimensionType="orderRecordSize">
            <field name="entryId" id="1" type="Count" description="0 if the order took its place under older rules"/>
        </group>
    </sbe:message>
    <sbe:message name="CurrentPriceRecord" id="85" sinceVersion="4" description="Follows an instrument whose price a bust or an operator has set">
        <field name="price" id="1" type="OptionalPrice"/>
        <field name="givenPrice" id="2" type="OptionalPrice" description="The operator's last reference price"/>
        <field name="givenBefore" id="3" type="Count" description="The id of the next trade at that time"/>
        <field name="traded" id="4" type="uint8"/>
    </sbe:message>
    <sbe:message name="MmpRecord" id="88" sinceVersion="4" description="A market maker protection; by participant, account and age">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="2" type="OptionalId"/>
        <field name="mmpGroup" id="3" type="OptionalName"/>
        <field name="quantityLimit" id="4" type="OptionalDecimal"/>
        <field name="netLimit" id="5" type="OptionalDecimal"/>
        <field name="windowMs" id="6" type="OptionalMillis"/>
        <field name="freezeMs" id="7" type="OptionalMillis"/>
        <field name="boughtQty" id="8" type="Decimal"/>
        <field name="soldQty" id="9" type="Decimal"/>
        <field name="boughtRest" id="10" type="Count" description="The decimals from the fifth to the eighteenth"/>
        <field name="soldRest" id="11" type="Count"/>
        <field name="windowEnd" id="12" type="OptionalTimeNs"/>
        <field name="frozenUntil" id="13" type="OptionalTimeNs" description="2^63 - 1 until a reset"/>
    </sbe:message>
    <sbe:message name="MmpMemberRecord" id="89" sinceVersion="4" description="An instrument of a group; follows its account's protections">
        <field name="accountId" id="1" type="Id"/>
        <field name="instrumentId" id="2" type="Id"/>
        <field name="mmpGroup" id="3" type="OptionalName"/>
    </sbe:message>
    <sbe:message name="CalendarZoneRecord" id="106" sinceVersion="4" description="Follows the chunks of a calendar that has a time zone">
        <field name="calendar" id="5632" type="Name"/>
        <field name="zone" id="6920" type="Description"/>
    </sbe:message>
</sbe:messageSchema>
