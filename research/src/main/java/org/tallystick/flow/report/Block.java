package org.tallystick.flow.report;

import java.util.List;
import java.util.stream.Collectors;

/** A part of a report that can be written as Markdown and as HTML. */
public interface Block {
    String markdown();

    String html();

    record Heading(String text) implements Block {
        @Override
        public String markdown() {
            return "### " + plain(text) + "\n\n";
        }

        @Override
        public String html() {
            return "<h3>" + escaped(text) + "</h3>\n";
        }
    }

    record Items(List<String> lines) implements Block {
        @Override
        public String markdown() {
            return lines.stream().map(line -> "- " + plain(line) + "\n").collect(Collectors.joining()) + "\n";
        }

        @Override
        public String html() {
            return lines.stream()
                    .map(line -> "<li>" + escaped(line) + "</li>\n")
                    .collect(Collectors.joining("", "<ul>\n", "</ul>\n"));
        }
    }

    /** Rows of text, of which the first has the headings. */
    record Table(List<List<String>> rows) implements Block {
        @Override
        public String markdown() {
            return row(rows.get(0))
                    + "| --- " + "| ---: ".repeat(rows.get(0).size() - 1) + "|\n"
                    + rows.stream().skip(1).map(Table::row).collect(Collectors.joining()) + "\n";
        }

        private static String row(List<String> cells) {
            return cells.stream().map(Block::plain).collect(Collectors.joining(" | ", "| ", " |\n"));
        }

        @Override
        public String html() {
            StringBuilder html = new StringBuilder("<table>\n");
            String tag = "th";
            for (List<String> row : rows) {
                html.append("<tr>");
                for (String cell : row) {
                    html.append('<').append(tag).append('>').append(escaped(cell));
                    html.append("</").append(tag).append('>');
                }
                html.append("</tr>\n");
                tag = "td";
            }
            return html.append("</table>\n").toString();
        }
    }

    record Commands(List<String> lines) implements Block {
        @Override
        public String markdown() {
            return "```\n" + String.join("\n", lines) + "\n```\n\n";
        }

        @Override
        public String html() {
            return "<pre>" + escaped(String.join("\n", lines)) + "</pre>\n";
        }
    }

    /** A chart, which Markdown shows from a file. */
    record Picture(String file, Chart chart) implements Block {
        @Override
        public String markdown() {
            return "![" + plain(chart.title) + "](" + file + ")\n\n";
        }

        @Override
        public String html() {
            return chart.svg();
        }
    }

    /** Text for Markdown; nothing in it is markup. */
    static String plain(String text) {
        return text.replace('\n', ' ')
                .replaceAll("([\\\\`*_\\[\\]|])", "\\\\$1")
                .replace("<", "&lt;");
    }

    /** Text for HTML. */
    static String escaped(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /** A whole HTML page that needs no other file. It follows the reader's choice of light or dark, charts included. */
    static String page(String title, String bodyHtml) {
        return """
                <!DOCTYPE html>
                <html lang="en">
                <head>
                <meta charset="utf-8"/>
                <meta name="viewport" content="width=device-width"/>
                <title>%1$s</title>
                <style>
                :root { color-scheme: light dark; font-family: sans-serif }
                body { max-width: 75em; margin: auto; padding: 1em }
                table { border-collapse: collapse; font-size: 85%%; margin-bottom: 1em }
                td, th { border: 1px solid #999; padding: 0.2em 0.5em; text-align: right }
                td:first-child, th:first-child { text-align: left }
                svg { display: block; max-width: 60em }
                svg [fill=white] { fill: Canvas }
                svg text, svg [fill="#000000"] { fill: CanvasText }
                svg [stroke=black], svg [stroke="#000000"] { stroke: CanvasText }
                svg [stroke="#dddddd"] { stroke: #8885 }
                </style>
                </head>
                <body>
                <h1>%1$s</h1>
                %2$s</body>
                </html>
                """.formatted(escaped(title), bodyHtml);
    }
}
