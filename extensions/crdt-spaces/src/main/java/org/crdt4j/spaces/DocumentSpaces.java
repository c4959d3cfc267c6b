// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.ServiceLoader;
import org.crdt4j.platform.Hex;
import org.crdt4j.spaces.host.SpaceHost;
import org.crdt4j.spaces.protocol.Block;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the documents of editors deleted when their spaces are. Browsers have copies, so such a deletion either leaves a record by which the
 * editors recognise these, or closes the name to editors. Thread-safe.
 */
final class DocumentSpaces {

    /* It counts without a mark, since the editors of earlier releases write none. */
    private static final String DEFAULT_PREFIX = "doc/";

    private static final String PREFIXES = "yjs-prefix/1/";
    private static final String CLOSED = "yjs-closed/1/";
    private static final int PAGE = 100;

    private final SpaceHost host;
    private volatile @Nullable DeletionRecorder recorder;

    DocumentSpaces(SpaceHost host) {
        this.host = host;
    }

    /** Tells all processes that the spaces with a prefix are documents. The recorder takes the place of the service in this one. */
    void declare(String prefix, DeletionRecorder own) {
        recorder = own;
        String name = markOf(PREFIXES, prefix);
        if (!prefix.startsWith(DEFAULT_PREFIX) && read(name) == null) {
            replace(name, null, (prefix + '*').getBytes(UTF_8));
        }
    }

    /** Like the record, the mark that closes a name is written first and counts only for later generations, since the deletion may fail. */
    void beforeDeleting(Seats seats, String space) {
        if (!isDocument(space)) {
            return;
        }
        DeletionRecorder found = recorder();
        boolean isRecorded = found != null && found.record(seats, space);
        Store.Head head = host.store().heads(Collections.singleton(space)).getOrDefault(space, Store.Head.NONE);
        String name = markOf(CLOSED, space);
        byte[] closed = read(name);
        if (!isRecorded && closed == null && head.position() > 0) {
            byte[] generation =
                    ByteBuffer.allocate(Integer.BYTES).putInt(head.generation()).array();
            replace(name, null, generation);
        } else if (isRecorded && closed != null && generationIn(closed) == head.generation()) {
            replace(name, closed, null); // the deletion that wrote it has failed
        }
    }

    /** Returns whether a document before some generation of a space was deleted without a record. */
    boolean isClosed(String space, int generation) {
        byte[] closed = generation == 0 ? null : read(markOf(CLOSED, space));
        return closed != null && generationIn(closed) < generation;
    }

    /** Opens a closed name to editors again. */
    void reopen(String space) {
        String name = markOf(CLOSED, space);
        byte[] closed = read(name);
        if (closed != null) {
            replace(name, closed, null);
        }
    }

    /** Returns whether editors may serve a space. */
    boolean isDocument(String space) {
        boolean isFound = space.startsWith(DEFAULT_PREFIX);
        String after = "";
        while (!isFound) {
            List<Store.Mark> page = host.store().marks(Secrets.SPACE, PREFIXES, after, PAGE);
            isFound = page.stream().anyMatch(mark -> space.startsWith(prefixIn(mark.value())));
            if (page.size() < PAGE) {
                break;
            }
            after = page.get(PAGE - 1).name();
        }
        return isFound;
    }

    private @Nullable DeletionRecorder recorder() {
        DeletionRecorder known = recorder;
        return known != null ? known : Service.RECORDER;
    }

    private static String prefixIn(byte[] mark) {
        return new String(mark, 0, Math.max(0, mark.length - 1), UTF_8);
    }

    /* A damaged mark keeps its name closed. */
    private static int generationIn(byte[] mark) {
        return mark.length == Integer.BYTES ? ByteBuffer.wrap(mark).getInt() : -1;
    }

    /* The name of a space may be too long for a mark. */
    private static String markOf(String kind, String name) {
        Block.Key digest = Block.of(name.getBytes(UTF_8)).key();
        return kind + Hex.of(digest.high()) + Hex.of(digest.low());
    }

    private byte @Nullable [] read(String name) {
        return host.store().mark(Secrets.SPACE, name);
    }

    /* If the mark has changed meanwhile, another process has done the same. */
    @SuppressWarnings("NullAway") // it cannot see that the values of the map may be null
    private void replace(String name, byte @Nullable [] expected, byte @Nullable [] value) {
        Store store = host.store();
        store.mark(Secrets.SPACE, Secrets.generation(store), name, expected, Collections.singletonMap(name, value));
    }

    /* It is looked up at the first deletion of a document. */
    private static final class Service {
        static final @Nullable DeletionRecorder RECORDER = find();

        private static @Nullable DeletionRecorder find() {
            Iterator<DeletionRecorder> found = ServiceLoader.load(
                            DeletionRecorder.class, DeletionRecorder.class.getClassLoader())
                    .iterator();
            return found.hasNext() ? found.next() : null;
        }
    }
}
