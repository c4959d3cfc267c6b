// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.endpoint.YEditors;
import org.crdt4j.yjs.endpoint.YGrant;
import org.crdt4j.yjs.endpoint.YLimits;

/** One run of an import: merges documents into their spaces, many in a commit, and counts them. */
final class Arrivals implements AutoCloseable {

    static final int LARGEST_UPDATE = 64 << 20;

    private static final int UNCONFIRMED = 256;

    private final FirstContentCheck firstContent;
    private final Spaces spaces;
    private final String prefix;
    private final boolean isKeeping;
    private final YLimits limits;
    private final YEditors editors;
    private final List<CompletableFuture<Void>> unconfirmed = new ArrayList<>();
    private final Map<String, String> refused = new HashMap<>();
    private final Set<String> full = new HashSet<>();
    private final Set<String> deleted = new HashSet<>();
    private int imported;
    private int unchanged;

    /** An update in version 1 of the format, and what to call it in a refusal. */
    static final class Update {
        private final String origin;
        private final byte[] data;

        Update(String origin, byte[] data) {
            this.origin = origin;
            this.data = data;
        }
    }

    Arrivals(Spaces spaces, String prefix, boolean isKeeping, YLimits limits) {
        this.spaces = spaces;
        this.prefix = prefix;
        this.isKeeping = isKeeping;
        this.limits = limits;
        this.editors = YEditors.builder(spaces)
                .prefix(prefix)
                .access(request -> YGrant.none())
                .build();
        this.firstContent = new FirstContentCheck(spaces);
    }

    void add(String name, List<Update> updates) {
        try {
            if (editors.wasDeleted(name)) {
                deleted.add(name);
                return;
            }
            ReplicatedYDocument document = isKeeping ? editors.document(name).keepingDeleted() : editors.document(name);
            byte[] whole = merged(document.read(YDocument::encode), updates);
            firstContent.check(
                    prefix + name,
                    document.read(YDocument::stateVector),
                    updates.stream().map(update -> update.data).toList());
            unconfirmed.add(spaces.space(prefix + name).confirm(() -> count(document.apply(whole))));
            if (document.read(limits::isExceededBy)) {
                full.add(name);
            }
        } catch (CorruptDataException | LimitExceededException | IllegalArgumentException bad) {
            refuse(name, String.valueOf(bad.getMessage()));
        }
        if (unconfirmed.size() == UNCONFIRMED) {
            awaitCommits();
        }
    }

    private void count(boolean isNews) {
        if (isNews) {
            imported++;
        } else {
            unchanged++;
        }
    }

    /*
     * Tries the updates on a copy, and returns them as one. A whole document may have parts that wait, as they did at its server. A gap
     * between updates means that one of them is missing.
     */
    private byte[] merged(byte[] present, List<Update> updates) {
        YDocument merged = new YDocument();
        merged.apply(present);
        byte[] known = merged.stateVector();
        boolean wasWaiting = merged.isWaiting();
        if (isKeeping && updates.size() > 1) {
            merged.keepDeleted();
        }
        for (Update update : updates) {
            try {
                if (update.data.length > 2 && update.data[0] == 0 && update.data[1] == 0) {
                    // Like Yjs, we would read version 2 as an empty update, and ignore the rest.
                    throw new CorruptDataException("bytes follow an empty update, as in version 2");
                }
                merged.apply(update.data);
            } catch (CorruptDataException invalid) {
                throw new IllegalArgumentException(
                        update.origin + " is no Yjs update of version 1: " + invalid.getMessage(), invalid);
            }
        }
        boolean isEmpty = merged.names().isEmpty();
        if (merged.isWaiting() && !wasWaiting && (updates.size() > 1 || isEmpty)) {
            throw new IllegalArgumentException("it depends on updates that are missing");
        }
        return updates.size() == 1 ? updates.get(0).data : merged.updateSince(known);
    }

    void refuse(String name, String reason) {
        refused.put(name, reason);
    }

    YImport.Report finish() {
        awaitCommits();
        return new YImport.Report(imported, unchanged, refused, full, deleted);
    }

    private void awaitCommits() {
        try {
            unconfirmed.forEach(CompletableFuture::join);
            unconfirmed.clear();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    @Override
    public void close() {
        editors.close();
    }
}
