package org.tallystick.flow;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import org.tallystick.node.storage.WholeFile;

/** Figures as JSON: records with their components in snake case, without those that are null, and maps. */
public final class JsonFile {
    private static final ObjectWriter WRITER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .defaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, null))
            .build()
            .writerWithDefaultPrettyPrinter();

    private JsonFile() {}

    public static String text(Object figures) {
        try {
            return WRITER.writeValueAsString(figures);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("no JSON of " + figures.getClass(), e);
        }
    }

    /** Replaces a file by the figures; its folder is made where it is missing. */
    public static void write(Path file, Object figures) throws IOException {
        WholeFile.write(file, text(figures) + "\n");
    }
}
