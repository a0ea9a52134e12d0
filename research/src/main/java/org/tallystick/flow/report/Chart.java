package org.tallystick.flow.report;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleFunction;

/** Draws lines or bars as SVG, over an upright axis that is linear or logarithmic. */
public final class Chart {
    private static final int WIDTH = 900;
    private static final int LEFT = 80;
    private static final int RIGHT = WIDTH - 20;
    private static final int PLOT_HEIGHT = 300;
    private static final int LINE_HEIGHT = 18;
    private static final int LEGEND_COLUMNS = 3;
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#56b4e9", "#e69f00", "#7f7f7f", "#000000");

    final String title;
    private final DoubleFunction<String> label;
    private final boolean isLogarithmic;
    private final Map<Double, String> ticks = new LinkedHashMap<>();
    private final Map<String, List<double[]>> lines = new LinkedHashMap<>();
    private final Map<String, Bar> bars = new LinkedHashMap<>();
    private final StringBuilder svg = new StringBuilder();
    private boolean isFromZero = true;
    private double fromX = Double.MAX_VALUE;
    private double toX = -0.5;
    private int top;
    private double leastX;
    private double greatestX;
    private double leastY;
    private double greatestY;

    private record Bar(double least, double value, double greatest) {}

    /** A chart whose figures become text by {@code label}. */
    public Chart(String title, DoubleFunction<String> label, boolean isLogarithmic) {
        this.title = title;
        this.label = label;
        this.isLogarithmic = isLogarithmic;
    }

    /** Lets a linear axis begin near the least figure, where it would include 0. */
    public Chart withoutZero() {
        isFromZero = false;
        return this;
    }

    /** Lets the horizontal axis cover at least this range. */
    public Chart over(double from, double to) {
        fromX = from;
        toX = to;
        return this;
    }

    public boolean isEmpty() {
        return lines.isEmpty() && bars.isEmpty();
    }

    /** Labels a place on the horizontal axis. */
    public void tick(double x, String text) {
        ticks.put(x, text);
    }

    /** Adds a point to the line of this name. */
    public void point(String line, double x, double y) {
        if (!isLogarithmic || y > 0) {
            lines.computeIfAbsent(line, name -> new ArrayList<>()).add(new double[] {x, y});
        }
    }

    /** Adds a bar that ends at a value, with a whisker over a range. */
    public void bar(String name, double least, double value, double greatest) {
        ticks.put((double) bars.size(), Integer.toString(bars.size() + 1));
        bars.put((bars.size() + 1) + ": " + name + ", " + label.apply(value), new Bar(least, value, greatest));
    }

    public String svg() {
        measure();
        List<String> names = new ArrayList<>(bars.isEmpty() ? lines.keySet() : bars.keySet());
        int legendRows = (names.size() + LEGEND_COLUMNS - 1) / LEGEND_COLUMNS;
        top = 40 + legendRows * LINE_HEIGHT;
        int height = top + PLOT_HEIGHT + 35;
        svg.setLength(0);
        svg.append(String.format(
                Locale.ROOT,
                "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" role=\"img\" aria-label=\"%s\""
                        + " font-family=\"sans-serif\" font-size=\"12\">%n<rect width=\"100%%\" height=\"100%%\""
                        + " fill=\"white\"/>%n",
                WIDTH,
                height,
                Block.escaped(title)));
        text(LEFT, 20, "start", title);
        for (int i = 0; i < names.size(); i++) {
            int x = LEFT + i % LEGEND_COLUMNS * (RIGHT - LEFT) / LEGEND_COLUMNS;
            int y = 40 + i / LEGEND_COLUMNS * LINE_HEIGHT;
            rectangle(x, y - 9, 10, 10, colour(i));
            text(x + 15, y, "start", names.get(i));
        }
        drawAxes();
        drawLines();
        drawBars();
        return svg.append("</svg>\n").toString();
    }

    private void measure() {
        leastX = bars.isEmpty() ? fromX : -0.5;
        greatestX = Math.max(toX, bars.size() - 0.5);
        leastY = isLogarithmic || !isFromZero ? Double.MAX_VALUE : 0;
        greatestY = 0;
        for (List<double[]> points : lines.values()) {
            for (double[] point : points) {
                leastX = Math.min(leastX, point[0]);
                greatestX = Math.max(greatestX, point[0]);
                leastY = Math.min(leastY, point[1]);
                greatestY = Math.max(greatestY, point[1]);
            }
        }
        if (bars.isEmpty()) {
            for (double x : ticks.keySet()) {
                leastX = Math.min(leastX, x);
                greatestX = Math.max(greatestX, x);
            }
        }
        greatestY = bars.values().stream().mapToDouble(Bar::greatest).reduce(greatestY, Math::max);
        if (isLogarithmic) {
            leastY = Math.pow(10, Math.floor(Math.log10(leastY)));
            greatestY = Math.pow(10, Math.ceil(Math.log10(greatestY)));
        } else if (leastY == greatestY) {
            greatestY++;
        }
    }

    private static String colour(int index) {
        return COLOURS.get(index % COLOURS.size());
    }

    private double x(double value) {
        return LEFT + (value - leastX) / Math.max(1e-9, greatestX - leastX) * (RIGHT - LEFT);
    }

    private double y(double value) {
        double share = isLogarithmic
                ? Math.log(value / leastY) / Math.max(1e-9, Math.log(greatestY / leastY))
                : (value - leastY) / (greatestY - leastY);
        return top + PLOT_HEIGHT * (1 - share);
    }

    private void drawAxes() {
        for (double value : values()) {
            line(LEFT, y(value), RIGHT, y(value), "#dddddd");
            text(LEFT - 6, y(value) + 4, "end", label.apply(value));
        }
        ticks.forEach((x, name) -> {
            line(x(x), top + PLOT_HEIGHT, x(x), top + PLOT_HEIGHT + 5, "black");
            text(x(x), top + PLOT_HEIGHT + 20, "middle", name);
        });
    }

    /** Round values on the upright axis: powers of ten, or steps of 1, 2 or 5. */
    private List<Double> values() {
        List<Double> values = new ArrayList<>();
        if (isLogarithmic) {
            for (double value = leastY; value <= greatestY * 1.001; value *= 10) {
                values.add(value);
            }
            return values;
        }
        double power = Math.pow(10, Math.floor(Math.log10((greatestY - leastY) / 4)));
        double steps = (greatestY - leastY) / 4 / power;
        double step = power * (steps < 2 ? 1 : steps < 5 ? 2 : 5);
        long last = (long) Math.floor(greatestY / step);
        for (long i = (long) Math.ceil(leastY / step); i <= last; i++) {
            values.add(i * step);
        }
        return values;
    }

    private void drawLines() {
        int index = 0;
        for (List<double[]> points : lines.values()) {
            StringBuilder path = new StringBuilder();
            for (double[] point : points) {
                path.append(String.format(Locale.ROOT, "%.1f,%.1f ", x(point[0]), y(point[1])));
            }
            svg.append(String.format(
                    "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\"/>%n",
                    path.toString().strip(), colour(index++)));
        }
    }

    private void drawBars() {
        int index = 0;
        for (Bar bar : bars.values()) {
            double middle = x(index);
            double half = (x(1) - x(0)) * 0.35;
            rectangle(middle - half, y(bar.value), 2 * half, top + PLOT_HEIGHT - y(bar.value), colour(index++));
            line(middle, y(bar.least), middle, y(bar.greatest), "black");
        }
    }

    private void text(double x, double y, String anchor, String text) {
        svg.append(String.format(
                Locale.ROOT,
                "<text x=\"%.1f\" y=\"%.1f\" text-anchor=\"%s\">%s</text>%n",
                x,
                y,
                anchor,
                Block.escaped(text)));
    }

    private void line(double x1, double y1, double x2, double y2, String colour) {
        svg.append(String.format(
                Locale.ROOT,
                "<line x1=\"%.1f\" y1=\"%.1f\" x2=\"%.1f\" y2=\"%.1f\" stroke=\"%s\"/>%n",
                x1,
                y1,
                x2,
                y2,
                colour));
    }

    private void rectangle(double x, double y, double width, double height, String colour) {
        svg.append(String.format(
                Locale.ROOT,
                "<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>%n",
                x,
                y,
                width,
                height,
                colour));
    }
}
