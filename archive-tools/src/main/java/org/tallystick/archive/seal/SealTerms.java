package org.tallystick.archive.seal;

import java.nio.file.Path;

/**
 * Where a seal is kept, and under which origin it signs.
 *
 * @param keyFile    of the signing key; null for the one in the folder, which is made at first use
 * @param name       first part of the origin; null to keep the present one
 * @param generation the seal's own number; 0 to keep the present one. A higher one begins a new tree
 */
public record SealTerms(Path folder, Path keyFile, String name, int generation) {
    public SealTerms {
        if (name != null && !name.matches("[\\w.:/-]{1,100}")) {
            throw new IllegalArgumentException(
                    "--name: expected up to 100 letters, digits and . : / _ -, such as exchange.example.com");
        }
    }

    public static SealTerms in(Path folder) {
        return new SealTerms(folder, null, null, 0);
    }
}
