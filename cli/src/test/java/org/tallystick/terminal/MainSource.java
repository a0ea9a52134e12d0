package org.tallystick.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A Java file of the product.
 *
 * @param module the folder of its module
 */
record MainSource(String module, String text) {
    static final Path ROOT = Path.of(System.getProperty("tallystick.root"));

    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    /** The folders of all modules that have main sources, apart from the test support. */
    static List<String> modules() throws IOException {
        return modulesFrom(Path.of("")).stream()
                .filter(folder -> Files.isDirectory(sources(folder)) && !folder.equals("test-support"))
                .toList();
    }

    static List<String> modulesFrom(Path folder) throws IOException {
        List<String> folders = new ArrayList<>(List.of(folder.toString()));
        Matcher module = MODULE.matcher(Files.readString(ROOT.resolve(folder).resolve("pom.xml")));
        while (module.find()) {
            folders.addAll(modulesFrom(folder.resolve(module.group(1))));
        }
        return folders;
    }

    /** All files, by the full names of their classes. */
    static Map<String, MainSource> all() throws IOException {
        Map<String, MainSource> all = new TreeMap<>();
        for (String module : modules()) {
            try (Stream<Path> files = Files.walk(sources(module))) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    String name = sources(module).relativize(file).toString().replace(".java", "");
                    all.put(name.replace('/', '.'), new MainSource(module, Files.readString(file)));
                }
            }
        }
        return all;
    }

    private static Path sources(String module) {
        return ROOT.resolve(module).resolve("src/main/java");
    }
}
