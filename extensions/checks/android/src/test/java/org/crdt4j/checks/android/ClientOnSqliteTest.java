// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.android;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.example.trip.Scenario;
import java.io.File;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.crdt4j.android.AndroidStore;
import org.crdt4j.android.AppSpaces;
import org.crdt4j.android.OkHttpNetwork;
import org.crdt4j.android.OpenSpace;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.Store;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.robolectric.RobolectricTestRunner;

/** Clients on Android's store and OkHttp, with a real server. */
@RunWith(RobolectricTestRunner.class)
public class ClientOnSqliteTest {

    @Rule
    public final TemporaryFolder folder = new TemporaryFolder();

    private Server server;
    private File file;

    @Before
    public void start() {
        server = Server.ofScenario();
        file = new File(folder.getRoot(), "spaces.db");
    }

    @After
    public void stop() {
        server.close();
    }

    private static <T> T await(CompletableFuture<T> future) throws Exception {
        return future.get(3, TimeUnit.MINUTES);
    }

    private Spaces open(Store store, boolean isSignedIn) {
        SpacesBuilder builder = Spaces.builder("phone").store(store);
        return (isSignedIn ? builder.server(OkHttpNetwork.to(server.address()), () -> "ann") : builder).open();
    }

    /* One run of the app. Returns the items that it has at its end. */
    private Set<Object> add(File in, boolean isSignedIn, String item) throws Exception {
        try (Spaces spaces = open(AndroidStore.file(in), isSignedIn)) {
            Space list = spaces.space("list");
            list.set("items").add(item);
            list.counter("added").increment();
            if (isSignedIn) {
                await(list.sync().synced());
            }
            return Set.copyOf(list.set("items").elements());
        }
    }

    private void assertAtServer(String... items) {
        Space list = server.spaces.space("list");
        assertEquals(Set.of(items), Set.copyOf(list.set("items").elements()));
        assertEquals(items.length, list.counter("added").value());
    }

    @Test
    public void scenario_passes() throws Exception {
        new Scenario(() -> AndroidStore.file(file), server.address()).run();
    }

    @Test
    public void restoredBackup_andItsCopyOnAnotherDevice_loseNothing() throws Exception {
        add(file, true, "before");
        byte[] backup = Files.readAllBytes(file.toPath());
        add(file, true, "after");
        Files.write(file.toPath(), backup);
        assertEquals(Set.of("before", "after", "restored"), add(file, true, "restored"));
        File copy = Files.write(folder.newFile().toPath(), backup).toFile();
        add(copy, true, "copy");
        add(file, true, "last");
        assertAtServer("before", "after", "restored", "copy", "last");
    }

    @Test
    public void workWithoutAServer_isSentAtTheNextSignIn_alsoAfterARestore() throws Exception {
        add(file, false, "first start");
        add(file, true, "signed in");
        add(file, false, "signed out");
        add(file, false, "still signed out");
        File restored = Files.write(folder.newFile().toPath(), Files.readAllBytes(file.toPath()))
                .toFile();
        add(restored, true, "signed in again");
        assertAtServer("first start", "signed in", "signed out", "still signed out", "signed in again");
    }

    @Test
    public void callingThread_neverUsesTheStore() throws Exception {
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        AppSpaces app = AppSpaces.of(() -> {
            threads.add(Thread.currentThread());
            return open(watched(Store.class, AndroidStore.file(file), threads), true);
        });
        for (String item : List.of("milk", "tea")) {
            try (OpenSpace open = app.open("list")) {
                Space list = await(open.space());
                list.onChange("items", change -> {}).close();
                list.sync().onStatus(status -> {}).close();
                await(list.confirm(() -> list.set("items").add(item)));
                await(list.sync().confirm(() -> list.counter("added").increment()));
                assertTrue(list.set("items").contains(item));
                assertTrue(await(open.spaces()).sync().report().hasSynced());
                await(open.spaces()).reconnect();
            }
            await(app.sendAll(Duration.ofMinutes(2)));
            await(app.whenClosed());
        }
        assertFalse(threads.contains(Thread.currentThread()));
        assertAtServer("milk", "tea");
    }

    private static <T> T watched(Class<T> type, Object real, Set<Thread> threads) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, values) -> {
                    if (!method.getName().equals("identity")) {
                        threads.add(Thread.currentThread());
                    }
                    Object result = method.invoke(real, values);
                    return result instanceof Store.Lease ? watched(Store.Lease.class, result, threads) : result;
                }));
    }
}
