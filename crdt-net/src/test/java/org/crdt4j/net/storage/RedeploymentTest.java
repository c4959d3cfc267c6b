// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertNull;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.crdt4j.codec.Codec;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A container loads an application together with the library, and undeploys it. */
@Tag("long")
final class RedeploymentTest {

    public static final class Application implements Consumer<Path> {

        @MergeAs(Kind.DOCUMENT)
        record Price(long cents, Instant since) {}

        record Article(String name, @MergeAs(Kind.REGISTER) List<String> tags, Price price) {}

        @Override
        public void accept(Path directory) {
            Codec codec = Codec.builder().register(Price.class, 100).build();
            try (Replica replica = Replica.builder("eu")
                    .codec(codec)
                    .storage(DurableStorage.open(directory))
                    .open()) {
                GossipNode node =
                        GossipNode.builder(replica).listen("127.0.0.1", 0).start();
                replica.onChange("", change -> {});
                for (int cents = 0; cents < 2; cents++) {
                    Price price = new Price(cents, Instant.EPOCH);
                    replica.map("stock").put("tea", cents);
                    replica.update(tx -> tx.map("prices").put("tea", price));
                    replica.document("tea").write(new Article("tea", List.of("green"), price));
                }
                replica.names().forEach(replica::explain);
                replica.checkpoint();
                replica.exportTo(directory.resolve("backup"));
                node.close();
            }
        }
    }

    @SuppressWarnings("unchecked")
    private static WeakReference<ClassLoader> deploy(Path directory) throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            ((Consumer<Path>) loader.loadClass(Application.class.getName())
                            .getConstructor()
                            .newInstance())
                    .accept(directory);
            return new WeakReference<>(loader);
        }
    }

    /* The caches of the JDK's method handles may keep the loader that has used them last. */
    @Test
    void closedReplica_doesNotKeepItsClassLoader(@TempDir Path directory) throws Exception {
        WeakReference<ClassLoader> first = deploy(directory);
        deploy(directory).clear();
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(2);
        while (!first.refersTo(null) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500)); // idle threads end after a second
            System.gc();
        }
        assertNull(first.get());
    }
}
