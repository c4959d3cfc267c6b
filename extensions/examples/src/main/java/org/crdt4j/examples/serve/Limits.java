// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.serve;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.crdt4j.examples.console.Options;
import org.crdt4j.examples.console.UsageException;
import org.crdt4j.yjs.endpoint.YLimits;

/** Reads the options that are sizes, counts or times. */
final class Limits {

    static final String DOCUMENT = "--max-document";
    static final String DOCUMENT_HEAP = "--max-document-heap";
    static final String AWARENESS = "--max-awareness";
    static final String PER_SOCKET = "--max-per-socket";
    static final String MEMORY = "--memory";

    /* A larger document would need a codec with a higher limit for messages. */
    private static final long LARGEST_DOCUMENT = 48 << 20;

    private static final Pattern SIZE = Pattern.compile("(\\d{1,9})([KMG]?)");
    private static final List<String> UNITS = List.of("", "K", "M", "G");

    private Limits() {}

    static YLimits of(Options options) throws UsageException {
        YLimits defaults = YLimits.defaults();
        long document = size(options, DOCUMENT).orElse((long) defaults.documentBytes());
        long awareness = size(options, AWARENESS).orElse((long) defaults.awarenessBytes());
        if (Math.max(document, awareness) > LARGEST_DOCUMENT) {
            throw new UsageException((document > awareness ? DOCUMENT : AWARENESS) + " is at most 48M");
        }
        String perSocket = options.find(PER_SOCKET).orElse(String.valueOf(defaults.documentsPerSocket()));
        if (!perSocket.matches("[1-9]\\d{0,5}")) {
            throw new UsageException(PER_SOCKET + " takes a number from 1 to 999999");
        }
        return defaults.withDocumentBytes((int) document)
                .withHeapBytes(size(options, DOCUMENT_HEAP).orElse(defaults.heapBytes()))
                .withAwarenessBytes((int) awareness)
                .withDocumentsPerSocket(Integer.parseInt(perSocket));
    }

    static Optional<Long> size(Options options, String option) throws UsageException {
        Optional<String> text = options.find(option);
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher size = SIZE.matcher(text.orElseThrow().toUpperCase(Locale.ROOT));
        if (!size.matches() || Long.parseLong(size.group(1)) == 0) {
            throw new UsageException(option + " takes a number of bytes, such as 60000, 512K or 32M");
        }
        return Optional.of(Long.parseLong(size.group(1)) << (10 * UNITS.indexOf(size.group(2))));
    }

    static Duration seconds(Options options, String option, Duration otherwise) throws UsageException {
        Optional<String> text = options.find(option);
        if (text.isPresent() && !text.orElseThrow().matches("\\d{1,4}(\\.\\d{1,3})?")) {
            throw new UsageException(option + " takes seconds below 10000, such as 2 or 0.5");
        }
        return text.map(seconds -> Duration.parse("PT" + seconds + "S")).orElse(otherwise);
    }
}
