// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.crdt4j.released.sample.Shelf;
import org.junit.jupiter.api.Test;

/** What is {@code @InternalApi} is not recorded, and a release that has no record of it lets it come and go. */
final class PromisedApiTest {
    private static final String PACKAGE = Shelf.class.getPackageName();

    private static byte[] whole() throws Exception {
        Path classes = Path.of(
                Shelf.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return ApiJar.of(classes, List.of(PACKAGE));
    }

    @Test
    void internals_areNotListed() throws Exception {
        assertEquals(
                List.of(
                        "Shelf class<E>",
                        "Shelf#add(E): void",
                        "Shelf$Books final class extends Shelf<String> implements Supplier<String>",
                        "Shelf$Books#get(): String"),
                ApiListing.of(PromisedApi.of(whole())).stream()
                        .map(line -> line.substring(PACKAGE.length() + 1))
                        .toList());
    }

    @Test
    void internalsThatTheReleaseHasNotRecorded_areNoBreak() throws Exception {
        assertEquals(Set.of(), ApiBreaks.between(PromisedApi.of(whole()), whole()));
    }
}
