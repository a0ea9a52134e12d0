package org.tallystick.gateway.fix.session;

import java.util.function.Consumer;
import org.agrona.concurrent.EpochClock;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.gateway.common.KeyLookup;
import org.tallystick.gateway.common.TokenStore;
import org.tallystick.gateway.fix.reader.DropCopyReaders;
import org.tallystick.gateway.fix.reader.ExchangeLists;
import org.tallystick.gateway.fix.reader.ParticipantViews;
import org.tallystick.gateway.fix.reader.PublicMarket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.DataDictionary;

/**
 * What all sessions of a gateway share.
 *
 * @param warnings takes what an operator should know
 */
public record FixServices(
        ExchangeConnection connection,
        ExchangeLists lists,
        PublicMarket market,
        ParticipantViews views,
        DropCopyReaders dropCopies,
        DataDictionary dictionary,
        TokenStore tokens,
        KeyLookup keys,

        MessageLog log,
        FixMetrics metrics,
        EpochClock clock,
        ScheduleOptions schedules,
        Consumer<String> warnings) {}
