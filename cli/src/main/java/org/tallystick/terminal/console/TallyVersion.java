package org.tallystick.terminal.console;

import picocli.CommandLine.IVersionProvider;

/** Takes the version from the jar's manifest. */
public final class TallyVersion implements IVersionProvider {
    @Override
    public String[] getVersion() {
        String version = TallyVersion.class.getPackage().getImplementationVersion();
        return new String[] {"tally " + (version == null ? "(unpackaged)" : version), "Java " + Runtime.version()};
    }
}
