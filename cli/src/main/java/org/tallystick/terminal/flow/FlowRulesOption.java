package org.tallystick.terminal.flow;

import org.tallystick.codecs.MessageLimits;
import org.tallystick.flow.FlowRules;
import org.tallystick.flow.run.FlowRun;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The version of the rules under which a flow runs; a {@link picocli.CommandLine.Mixin}. */
final class FlowRulesOption {
    private static final String CHOICES = FlowRules.PROTECTED + " to " + MessageLimits.MAX_RULES_VERSION;

    @Option(
            names = "--rules",
            paramLabel = "N",
            converter = Version.class,
            description = "Version of the rules, " + CHOICES + "; default: " + MessageLimits.MAX_RULES_VERSION
                    + " for a new exchange.")
    private int version = FlowRun.ANY_RULES;

    /** The version that was asked for, or {@link FlowRun#ANY_RULES}. */
    int stated() {
        return version;
    }

    int orNewest() {
        return version == FlowRun.ANY_RULES ? MessageLimits.MAX_RULES_VERSION : version;
    }

    static final class Version implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            int number = text.matches("\\d") ? Integer.parseInt(text) : 0;
            if (number < FlowRules.PROTECTED || number > MessageLimits.MAX_RULES_VERSION) {
                throw new TypeConversionException("expected " + CHOICES + " but was '" + text + "'");
            }
            return number;
        }
    }
}
