package org.tallystick.gateway.fix.session;

import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.util.concurrent.TimeUnit;
import quickfix.FieldNotFound;
import quickfix.Message;

/** A message whose SendingTime(52) is read quickly. QuickFIX/J takes a general parser for it, in every message. */
final class IncomingMessage extends Message {
    private static final long serialVersionUID = 1;

    @Override
    protected Header newHeader() {
        return new IncomingHeader();
    }

    private static final class IncomingHeader extends Header {
        private static final long serialVersionUID = 1;
        private static final String FORM = "00000000-00:00:00.000";

        @Override
        public LocalDateTime getUtcTimeStamp(int tag) throws FieldNotFound {
            String text = getString(tag);
            if (!hasForm(text)) {
                return super.getUtcTimeStamp(tag);
            }
            try {
                return LocalDateTime.of(
                        number(text, 0, 4),
                        number(text, 4, 6),
                        number(text, 6, 8),
                        number(text, 9, 11),
                        number(text, 12, 14),
                        number(text, 15, 17),
                        (int) TimeUnit.MILLISECONDS.toNanos(number(text, 18, 21)));
            } catch (DateTimeException e) {
                return super.getUtcTimeStamp(tag);
            }
        }

        private static boolean hasForm(String text) {
            boolean fits = text.length() == FORM.length();
            for (int i = 0; fits && i < FORM.length(); i++) {
                char next = text.charAt(i);
                fits = FORM.charAt(i) == (next >= '0' && next <= '9' ? '0' : next);
            }
            return fits;
        }

        private static int number(String text, int begin, int end) {
            return Integer.parseInt(text, begin, end, 10);
        }
    }
}
