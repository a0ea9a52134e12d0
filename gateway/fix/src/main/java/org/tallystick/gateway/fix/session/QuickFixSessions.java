package org.tallystick.gateway.fix.session;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.tallystick.gateway.fix.message.FixFields;
import quickfix.Application;
import quickfix.ConfigError;
import quickfix.DataDictionary;
import quickfix.DefaultDataDictionaryProvider;
import quickfix.DefaultSessionFactory;
import quickfix.FixVersions;
import quickfix.Group;
import quickfix.Log;
import quickfix.MemoryStore;
import quickfix.Message;
import quickfix.MessageFactory;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionFactory;
import quickfix.SessionID;
import quickfix.SessionSettings;
import quickfix.field.MsgType;

/** Makes sessions of QuickFIX/J that have no socket and store no messages. */
final class QuickFixSessions {
    private QuickFixSessions() {}

    /** A store that expects this MsgSeqNum(34). */
    static MemoryStore numbers(int nextIn) {
        try {
            MemoryStore numbers = new MemoryStore();
            numbers.setNextTargetMsgSeqNum(nextIn);
            return numbers;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static Session create(
            String compId, DataDictionary dictionary, MemoryStore numbers, Application application, Log log) {
        SessionID id = new SessionID(FixVersions.BEGINSTRING_FIX44, FixFields.COMP_ID, compId);
        SessionSettings settings = new SessionSettings();
        settings.setString(SessionFactory.SETTING_CONNECTION_TYPE, SessionFactory.ACCEPTOR_CONNECTION_TYPE);
        settings.setBool(Session.SETTING_NON_STOP_SESSION, true);
        settings.setBool(Session.SETTING_PERSIST_MESSAGES, false);
        settings.setBool(Session.SETTING_SEND_REDUNDANT_RESEND_REQUEST, true);
        settings.setString(id, SessionSettings.BEGINSTRING, id.getBeginString());
        try {
            Session session = new DefaultSessionFactory(application, any -> numbers, any -> log, new PlainMessages())
                    .create(id, settings);
            DefaultDataDictionaryProvider dictionaries =
                    (DefaultDataDictionaryProvider) session.getDataDictionaryProvider();
            dictionaries.addTransportDictionary(id.getBeginString(), dictionary);
            dictionaries.addApplicationDictionary(MessageUtils.toApplVerID(id.getBeginString()), dictionary);
            return session;
        } catch (ConfigError e) {
            throw new IllegalStateException(e);
        }
    }

    /** Spares the classes that QuickFIX/J has for each message of FIX 4.4. */
    private static final class PlainMessages implements MessageFactory {
        @Override
        public Message create(String beginString, String type) {
            Message message = new Message();
            message.getHeader().setString(MsgType.FIELD, type);
            return message;
        }

        @Override
        public Group create(String beginString, String type, int countTag) {
            throw new UnsupportedOperationException("the session layer makes no groups");
        }
    }
}
