// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Draws the example of a type as SVG: two replicas side by side, with time from top to bottom. It uses the results of the playground, so a
 * picture shows the actual behaviour of the type. Legible in light and dark mode.
 */
final class StoryPicture {

    private static final int WIDTH = 420;
    private static final int MARGIN = 12;
    private static final int MIDDLE = WIDTH / 2;
    private static final int LANE_A = 108;
    private static final int LANE_B = WIDTH - LANE_A;
    private static final int LINE = 17;
    private static final int GAP = 12;
    private static final int CROSSING = 34;
    private static final int LONGEST_VALUE = 24;
    private static final int LONGEST_RULE = 64;
    private static final int RULE_LINES = 2;
    private static final double LETTER = 7.2;
    private static final double BOLD_LETTER = 8.2;

    private static final String STYLE = """
        <style>
        svg { --paper: #ffffff; --ink: #1f2328; --dim: #59636e; --lane: #afb8c1; --step: #ddf4ff; --edge: #0969da;
              --cut: #fff1e5; --torn: #bc4c00; --end: #dafbe1; --good: #1a7f37; }
        @media (prefers-color-scheme: dark) {
          svg { --paper: #0d1117; --ink: #e6edf3; --dim: #9198a1; --lane: #656c76; --step: #12263f; --edge: #58a6ff;
                --cut: #2b1a10; --torn: #ffa657; --end: #12261e; --good: #56d364; }
        }
        text { font: 13px system-ui, sans-serif; fill: var(--ink); text-anchor: middle; }
        .title { font-size: 15px; font-weight: 600; text-anchor: start; }
        .rule { font-size: 12px; fill: var(--dim); text-anchor: start; }
        .do { font-weight: 600; } .link { fill: var(--torn); font-size: 12px; }
        .lane { stroke: var(--lane); stroke-width: 2; } .sent { stroke: var(--edge); stroke-width: 1.5; fill: none; }
        .step { fill: var(--step); stroke: var(--edge); } .seen { fill: var(--paper); stroke: var(--lane); }
        .refused { fill: var(--paper); stroke: var(--torn); stroke-dasharray: 4 3; }
        .end { fill: var(--end); stroke: var(--good); } .cut { fill: var(--cut); } .paper { fill: var(--paper); }
        </style>
        """;

    private final StringBuilder bands = new StringBuilder();
    private final StringBuilder shapes = new StringBuilder();
    private int y;
    private int cutFrom;

    private StoryPicture() {}

    /**
     * Draws an example.
     *
     * @param toy the type
     * @param played the answer of the playground
     * @return the picture
     */
    static String draw(Toy toy, JsonNode played) {
        return new StoryPicture().picture(toy, played);
    }

    private String picture(Toy toy, JsonNode played) {
        y = 24;
        write("title", MARGIN, toy.title());
        List<String> rule = lines(toy.rule(), " ", LONGEST_RULE);
        for (String line : rule) {
            y += LINE;
            write("rule", MARGIN, line);
        }
        y += 26 + LINE * Math.max(0, RULE_LINES - rule.size());
        write("do", LANE_A, "A");
        write("do", LANE_B, "B");
        y += 6;
        int top = y;
        y += 6;
        for (JsonNode step : played.get("steps")) {
            step(step);
        }
        int bottom = y;
        int height = Math.max(
                card("end", LANE_A, List.of(), played.at("/a/value").asText()),
                card("end", LANE_B, List.of(), played.at("/b/value").asText()));
        y += height + MARGIN;
        return format(
                        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\" width=\"%d\" height=\"%d\""
                                + " role=\"img\">\n",
                        WIDTH, y, WIDTH, y)
                + "<title>" + escape(toy.title() + ". " + toy.rule()) + "</title>\n" + STYLE
                + "<rect class=\"paper\" width=\"100%\" height=\"100%\"/>\n" + bands + lane(LANE_A, top, bottom)
                + lane(LANE_B, top, bottom) + shapes + "</svg>\n";
    }

    private void step(JsonNode step) {
        String[] words = step.get("step").asText().split(" ", 2);
        switch (words[0]) {
            case "link" -> {
                if (words[1].equals("cut")) {
                    cut();
                } else {
                    heal();
                }
            }
            case "a" -> act(step, LANE_A, words[1], "a", LANE_B, "b");
            default -> act(step, LANE_B, words[1], "b", LANE_A, "a");
        }
    }

    private void cut() {
        cutFrom = y;
        y += LINE;
        write("link", MIDDLE, "the link is cut");
        y += GAP;
    }

    private void heal() {
        format(
                bands,
                "<rect class=\"cut\" x=\"0\" y=\"%d\" width=\"%d\" height=\"%d\"/>\n",
                cutFrom,
                WIDTH,
                y - cutFrom);
        arrow(LANE_A, y, LANE_B - 6, y + CROSSING);
        arrow(LANE_B, y, LANE_A + 6, y + CROSSING);
        y += CROSSING + 4;
    }

    /* Draws a step and the value after it; the other replica shows its value too if the link is up. */
    private void act(JsonNode step, int lane, String verb, String replica, int otherLane, String other) {
        if (step.has("refused")) {
            y += card("refused", lane, List.of(verb), "refused") + GAP;
            return;
        }
        int height = card("step", lane, List.of(verb), step.get(replica).asText());
        if (step.get("linked").asBoolean()) {
            String seen = step.get(other).asText();
            int from = lane
                    + (otherLane > lane ? 1 : -1)
                            * width(List.of(verb), lines(step.get(replica).asText()))
                            / 2;
            int to = otherLane + (otherLane > lane ? -1 : 1) * width(List.of(), lines(seen)) / 2;
            arrow(from, y + height / 2, to, y + height / 2);
            int shift = (height - cardHeight(lines(seen).size())) / 2;
            y += shift;
            card("seen", otherLane, List.of(), seen);
            y -= shift;
        }
        y += height + GAP;
    }

    /** Draws a card from {@link #y} downwards, and returns its height. */
    private int card(String style, int lane, List<String> verbs, String value) {
        List<String> values = lines(value);
        int width = width(verbs, values);
        int height = cardHeight(verbs.size() + values.size());
        format(
                shapes,
                "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\" rx=\"5\"/>\n",
                style,
                lane - width / 2,
                y,
                width,
                height);
        int top = y;
        for (String verb : verbs) {
            y += LINE;
            write("do", lane, verb);
        }
        for (String line : values) {
            y += LINE;
            write("value", lane, line);
        }
        y = top;
        return height;
    }

    private static int cardHeight(int lines) {
        return lines * LINE + 8;
    }

    private static int width(List<String> verbs, List<String> values) {
        double widest = Math.max(BOLD_LETTER * longest(verbs), LETTER * longest(values));
        return 2 * (int) Math.max(26, widest / 2 + 7);
    }

    private static int longest(List<String> lines) {
        return lines.stream().mapToInt(String::length).max().orElse(0);
    }

    private void arrow(int fromX, int fromY, int toX, int toY) {
        double angle = Math.atan2(toY - fromY, toX - fromX);
        format(shapes, "<path class=\"sent\" d=\"M%d %dL%d %d", fromX, fromY, toX, toY);
        for (double side : new double[] {-0.45, 0.45}) {
            double x = toX - 8 * Math.cos(angle + side);
            format(shapes, "M%d %dL%.1f %.1f", toX, toY, x, toY - 8 * Math.sin(angle + side));
        }
        shapes.append("\"/>\n");
    }

    private static String lane(int x, int from, int to) {
        return format("<line class=\"lane\" x1=\"%d\" y1=\"%d\" x2=\"%d\" y2=\"%d\"/>\n", x, from, x, to);
    }

    private void write(String style, int x, String text) {
        format(shapes, "<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n", style, x, y, escape(text));
    }

    /** Breaks a value after commas. */
    private static List<String> lines(String value) {
        return lines(value, ", ", LONGEST_VALUE);
    }

    private static List<String> lines(String text, String gap, int longest) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String part : text.split("(?<=" + gap + ")", -1)) {
            if (!line.isEmpty() && line.length() + part.strip().length() > longest) {
                lines.add(line.strip());
                line = "";
            }
            line += part;
        }
        lines.add(line.strip());
        return lines;
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }

    private static String format(String format, Object... arguments) {
        return String.format(Locale.ROOT, format, arguments);
    }

    private static void format(StringBuilder to, String format, Object... arguments) {
        to.append(format(format, arguments));
    }
}
