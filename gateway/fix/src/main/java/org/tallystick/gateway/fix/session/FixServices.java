package org.tallystick.gateway.fix.session;

import java.util.function.Consumer;
import java.util.function.Function;
import org.tallystick.client.ExchangeConnection;
import org.tallystick.gateway.fix.reader.DropCopyReaders;
import org.tallystick.gateway.fix.reader.ExchangeLists;
import org.tallystick.gateway.fix.reader.ParticipantViews;
import org.tallystick.gateway.fix.reader.PublicMarket;
import org.tallystick.gateway.fix.socket.MessageLog;
import quickfix.DataDictionary;

/**
 * What all sessions of a gateway share.
 *
 * @param tokens finds the credential of a token beside those of the log, or null. One that does not hold overrules the log
 * @param ringBytes what the exchange keeps of a session's reports
 * @param warnings takes what an operator should know
 */
public record FixServices(
        ExchangeConnection connection,
        ExchangeLists lists,
        PublicMarket market,
        ParticipantViews views,
        DropCopyReaders dropCopies,
        DataDictionary dictionary,
        Function<String, Credential> tokens,
        long ringBytes,
        MessageLog log,
        FixMetrics metrics,
        Consumer<String> warnings) {}
