<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe" xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="org.tallystick.codecs.gateway" id="714" version="4" semanticVersion="0.5"
                   description="Logon and control of a connection to a binary gateway (docs/reference/protocol.md)" byteOrder="littleEndian">
    <xi:include href="common-types.xml"/>
    <types>
        <composite name="messageHeader" description="Standard SBE header in front of every message">
            <type name="blockLength" primitiveType="uint16"/>
            <type name="templateId" primitiveType="uint16"/>
            <type name="schemaId" primitiveType="uint16"/>
            <type name="version" primitiveType="uint16"/>
        </composite>
        <composite name="Octets" description="A length, and that many bytes">
            <type name="length" primitiveType="uint16"/>
            <type name="varData" primitiveType="uint8" length="0"/>
        </composite>
        <type name="RawKey" primitiveType="uint8" length="32" description="Ed25519 public key (RFC 8032)"/>
        <type name="Signature" primitiveType="uint8" length="64" description="Ed25519 signature"/>
        <enum name="GatewayService" encodingType="uint8" description="What a connection carries">
            <validValue name="ORDERS" description="Messages and bundles of order-entry.xml">1</validValue>
            <validValue name="PUBLIC_FEED" description="Packets of feed.xml; needs no key">2</validValue>
            <validValue name="OWN_VIEW" description="A feed process's answer to one ReaderRequest">3</validValue>
        </enum>
        <enum name="GoodbyeReason" encodingType="uint8" description="Why a connection ends">
            <validValue name="FINISHED" description="The client logged out, or the feed process ended its answer">1</validValue>
            <validValue name="NOT_TLS" description="Plain text at a TLS port; this Goodbye is plain too">2</validValue>
            <validValue name="FRAME_TOO_LONG" description="A header states more than 1,030 bytes">3</validValue>
            <validValue name="FRAME_CUT_OFF" description="The rest of a frame did not come">4</validValue>
            <validValue name="BAD_FRAME" description="Not a SOFH frame with a well-formed message of a known schema">5</validValue>
            <validValue name="UNEXPECTED_MESSAGE" description="The message is not allowed now, or not on this service">6</validValue>
            <validValue name="LOGON_TIMEOUT" description="No Hello or no Response in time">7</validValue>
            <validValue name="LOGON_REJECTED" description="See rejectReason">8</validValue>
            <validValue name="WRONG_CERTIFICATE" description="The token was not derived from this gateway's certificate">9</validValue>
            <validValue name="HEARTBEAT_TIMEOUT" description="The client was silent">10</validValue>
            <validValue name="SLOW_CONSUMER" description="The client did not read">11</validValue>
            <validValue name="FLOOD" description="Too many bytes that carry no order">12</validValue>
            <validValue name="NO_ROOM" description="The gateway or the exchange is full">13</validValue>
            <validValue name="UNAVAILABLE" description="No leader or feed process answers">14</validValue>
            <validValue name="CONNECTION_CUT" description="The exchange ended the connection; see rejectReason">15</validValue>
            <validValue name="SHUTDOWN" description="The gateway is stopping">16</validValue>
        </enum>
    </types>

    <sbe:message name="Hello" id="1" description="Client: the first message of a connection">
        <field name="shard" id="1" type="int32" description="-1 for the gateway's only cluster"/>
        <field name="clientVersion" id="2" type="uint16" description="The version of order-entry.xml that the client reads; 3 or more"/>
        <field name="service" id="3" type="GatewayService"/>
        <field name="feedIndex" id="4" type="uint8" description="OWN_VIEW: the feed process to try first, modulo their number"/>
        <field name="publicKey" id="5" type="RawKey" description="Ignored for PUBLIC_FEED"/>
        <field name="participant" id="6" type="Name" description="ORDERS: empty for the key's own. Empty for the other services"/>
        <data name="request" id="7" type="Octets" description="OWN_VIEW: a ReaderRequest without header, whose publicKey the gateway fills in. Otherwise empty"/>
    </sbe:message>
    <sbe:message name="Challenge" id="2" description="Gateway: what the client must sign">
        <data name="content" id="1" type="Octets" description="The challenge of the leader or the feed process; never a rejection"/>
    </sbe:message>
    <sbe:message name="Response" id="3" description="Client: the proof of its key">
        <field name="token" id="1" type="int64" description="The first 8 bytes of SHA-256(SHA-256(server's certificate), challenge). Random without TLS"/>
        <field name="signature" id="2" type="Signature"/>
    </sbe:message>
    <sbe:message name="Connected" id="4" description="Gateway: the logon is complete">
        <field name="connectionId" id="1" type="int64" description="ORDERS: the connection's number in the exchange's log. Otherwise 0"/>
        <field name="feedCount" id="2" type="uint8" description="OWN_VIEW: the number of feed processes that the gateway knows. Otherwise 0"/>
    </sbe:message>
    <sbe:message name="NewLeader" id="5" description="Gateway: messages in flight may be lost, and the new leader accepts messages now">
        <field name="memberId" id="1" type="int32"/>
    </sbe:message>
    <sbe:message name="Heartbeat" id="6" description="Both sides: after a second without another message"/>
    <sbe:message name="Goodbye" id="7" description="Both sides: the last message of a connection">
        <field name="reason" id="1" type="GoodbyeReason"/>
        <field name="rejectReason" id="2" type="RejectReason" description="NONE, except with LOGON_REJECTED and CONNECTION_CUT. HISTORY_LOST with UNAVAILABLE: the exchange has no feed process"/>
        <field name="retry" id="3" type="uint8" description="1: connect again, preferably to another gateway. 0: the same attempt would fail again"/>
        <data name="text" id="4" type="Octets" description="ASCII, for people"/>
    </sbe:message>
    <sbe:message name="SnapshotBegin" id="8" description="Gateway, PUBLIC_FEED: discard any incomplete update. The next packets, up to last = 1, are a snapshot"/>
    <sbe:message name="ViewData" id="9" description="Gateway, OWN_VIEW: the next bytes of the feed process's frames, split at any place">
        <data name="content" id="1" type="Octets"/>
    </sbe:message>
</sbe:messageSchema>
