// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.page;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/**
 * Builds an HTML page in one file, without scripts or external resources, for small and large screens in dark and light mode. All texts are
 * escaped, so data cannot become markup. Not thread-safe.
 */
public final class Page {

    private final StringBuilder body = new StringBuilder();
    private final String title;

    /** Creates an empty page. */
    public Page(String title) {
        this.title = title;
        body.append("<h1>").append(escape(title)).append("</h1>\n");
    }

    /**
     * Escapes text.
     *
     * @param text any text
     * @return the text for an element or a quoted attribute
     */
    public static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;")
                .replace("'", "&#39;");
    }

    /** Formats a number with separators. */
    public static String number(long number) {
        return String.format(Locale.ROOT, "%,d", number);
    }

    /**
     * Adds a heading.
     *
     * @param text the heading
     */
    public Page heading(String text) {
        body.append("<h2>").append(escape(text)).append("</h2>\n");
        return this;
    }

    /** Adds a paragraph. */
    public Page paragraph(String text) {
        body.append("<p>").append(escape(text)).append("</p>\n");
        return this;
    }

    /**
     * Adds the overall result.
     *
     * @param good whether the run succeeded
     * @param text one line about it
     */
    public Page verdict(boolean good, String text) {
        body.append("<p class=\"verdict ")
                .append(good ? "good" : "bad")
                .append("\"><span aria-hidden=\"true\">")
                .append(good ? "&#10003;" : "&#10007;")
                .append("</span> ")
                .append(escape(text))
                .append("</p>\n");
        return this;
    }

    /**
     * Adds key figures, side by side where there is room.
     *
     * @param figures each a number with its unit, and its description
     */
    public Page figures(List<List<String>> figures) {
        body.append("<dl class=\"figures\">\n");
        for (List<String> figure : figures) {
            body.append("<div><dt>")
                    .append(escape(figure.get(1)))
                    .append("</dt><dd>")
                    .append(escape(figure.get(0)))
                    .append("</dd></div>\n");
        }
        body.append("</dl>\n");
        return this;
    }

    /**
     * Adds charts, side by side where there is room.
     *
     * @param legend the names and styles of the lines
     */
    public Page charts(List<LineChart.Style> legend, List<LineChart> charts) {
        body.append("<p class=\"legend\">");
        for (LineChart.Style style : legend) {
            body.append("<span><i class=\"")
                    .append(style.cssClass())
                    .append("\"></i>")
                    .append(escape(style.label()))
                    .append("</span> ");
        }
        body.append("</p>\n<div class=\"charts\">\n");
        charts.forEach(chart -> body.append(chart.toSvg()));
        body.append("</div>\n");
        return this;
    }

    /** Adds maps, side by side where there is room, with their legend. */
    public Page maps(List<PlaceMap> maps) {
        body.append("<p class=\"legend\">");
        for (PlaceMap.Age age : PlaceMap.Age.values()) {
            body.append("<span><b class=\"")
                    .append(age.cssClass())
                    .append("\"></b>")
                    .append(age.label())
                    .append("</span> ");
        }
        body.append("</p>\n<div class=\"charts\">\n");
        maps.forEach(map -> body.append(map.toSvg()));
        body.append("</div>\n");
        return this;
    }

    /**
     * Adds a table; all columns but the first are numbers.
     *
     * @param header the names of the columns
     * @param rows the cells
     */
    public Page table(List<String> header, List<List<String>> rows) {
        body.append("<div class=\"wide\"><table>\n<thead>");
        row(header, "th");
        body.append("</thead>\n<tbody>\n");
        rows.forEach(row -> row(row, "td"));
        body.append("</tbody></table></div>\n");
        return this;
    }

    private void row(List<String> cells, String element) {
        body.append("<tr>");
        for (String cell : cells) {
            body.append('<').append(element).append('>');
            body.append(escape(cell)).append("</").append(element).append('>');
        }
        body.append("</tr>\n");
    }

    /** Renders the whole page. */
    public String toHtml() {
        return "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n"
                + "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                + "<meta name=\"color-scheme\" content=\"light dark\">\n<title>" + escape(title)
                + "</title>\n<style>\n" + style() + "</style>\n</head>\n<body>\n<main>\n" + body
                + "</main>\n</body>\n</html>\n";
    }

    private static String style() {
        try (InputStream in = Page.class.getResourceAsStream("page.css")) {
            if (in == null) {
                throw new IllegalStateException("page.css is missing in the jar");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
