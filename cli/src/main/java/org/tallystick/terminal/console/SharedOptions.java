package org.tallystick.terminal.console;

import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options that several commands have, as a {@link picocli.CommandLine.Mixin}, and that check themselves. */
public abstract class SharedOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    /** Begins a line on standard error that shows how far a job is. */
    protected final Progress progress(String job, String unit) {
        return Progress.on(spec.commandLine().getErr(), job, unit, 0);
    }

    /** Ends the command if its options are wrong. */
    protected final void check(boolean isRight, String problem) {
        if (!isRight) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    /** Makes something of an option; what that refuses as an illegal argument is wrong usage. */
    protected final <T> T checked(String option, Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), option + e.getMessage(), e);
        }
    }
}
